package dev.seaworthy.cli.etcdflags;

import static dev.seaworthy.cli.common.EnvironmentValues.unquoted;

import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.etcdflags.FlagTable.Rule;
import dev.seaworthy.cli.etcdflags.FlagTable.Treatment;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The flags of etcd that are set for a node, in its YAML file, or else on its command line or as {@code ETCD_*}
 * variables, and the warnings about them. An empty value counts as not set. Warnings never have a variable's value,
 * which may be secret.
 */
public final class EtcdFlags {
    private static final String PREFIX = "ETCD_";

    private final Map<String, Setting> translated = new TreeMap<>();
    private final List<String> warnings = new ArrayList<>();

    private final List<String> ownArguments;

    /** Null unless it is set. */
    private RootPassword rootPassword;

    private EtcdFlags(List<String> ownArguments) {
        this.ownArguments = ownArguments;
    }

    /**
     * Reads and checks the flags.
     *
     * @param shared the node's own options that have the name and meaning of a flag of etcd; they are skipped
     * @param hasPeers whether the node has {@code --peers}. Then variables are ignored: they may be left from an etcd
     *     on the same machine, and must not change a node that is configured without them
     * @throws BadInputException if a node cannot honour some flags; the message names all of them
     */
    public static EtcdFlags read(
            EtcdArguments arguments, Map<String, String> environment, Set<String> shared, boolean hasPeers) {
        EtcdFlags flags = new EtcdFlags(arguments.rest());
        Map<String, Setting> all = flags.variables(environment, shared, hasPeers);
        all.putAll(arguments.flags());
        all.values().removeIf(setting -> "".equals(setting.text()));
        if (!hasPeers && all.containsKey(EtcdConfigFile.FLAG)) {
            all = flags.replaceByFile(all, shared);
        }
        List<String> errors = new ArrayList<>();
        all.forEach((name, setting) -> {
            Rule rule = FlagTable.ruleOf(name).orElseThrow();
            if (rule.treatment() == Treatment.MEMBER && hasPeers) {
                errors.add(setting.origin() + " cannot be combined with --peers: describe the member either with"
                        + " etcd's flags, or with --peers, --clients and --tls-*");
            } else if (rule.treatment() == Treatment.MEMBER || rule.treatment() == Treatment.GENERAL) {
                flags.translated.put(FlagTable.stableName(name), setting);
            } else if (!(setting.text() == null ? "true" : setting.text()).matches(rule.accepted())) {
                if (rule.treatment() == Treatment.IGNORED) {
                    flags.ignore(setting.origin(), rule.reason());
                } else {
                    errors.add(setting.origin() + " is not supported: " + rule.reason());
                }
            }
        });
        if (!errors.isEmpty()) {
            throw new BadInputException(String.join(". ", errors));
        }
        return flags;
    }

    /** As in etcd, the file replaces flags and variables. Unlike there, that never drops a security setting. */
    private Map<String, Setting> replaceByFile(Map<String, Setting> others, Set<String> shared) {
        Setting file = others.get(EtcdConfigFile.FLAG);
        Map<String, Setting> settings = new TreeMap<>();
        EtcdConfigFile.read(file).forEach((name, setting) -> {
            if (FlagTable.ruleOf(name).isPresent()) {
                settings.put(name, setting);
            } else if (FlagTable.concernsSecurity(name) && !setting.text().equals("false")) {
                throw setting.error(name + " is not a supported security setting; correct or remove it");
            } else if (!shared.contains(name)) {
                ignore(setting.origin(), "there is no such setting");
            }
        });
        settings.put(EtcdConfigFile.FLAG, file);
        others.forEach((name, other) -> {
            if (!settings.containsKey(name)
                    || !settings.get(name).text().equals(Objects.requireNonNullElse(other.text(), "true"))) {
                String reason = file.origin() + " replaces etcd's flags and variables";
                if (FlagTable.concernsSecurity(name)) {
                    throw other.error(reason + "; move this setting into the file");
                }
                ignore(other.origin(), reason);
            }
        });
        return settings;
    }

    private Map<String, Setting> variables(Map<String, String> environment, Set<String> shared, boolean hasPeers) {
        Map<String, Setting> settings = new TreeMap<>();
        List<String> unused = new ArrayList<>();
        new TreeMap<>(environment).forEach((variable, value) -> {
            if (!variable.startsWith(PREFIX) || unquoted(value).isEmpty()) {
                return;
            }
            String name =
                    variable.substring(PREFIX.length()).toLowerCase(Locale.ROOT).replace('_', '-');
            if (shared.contains(FlagTable.stableName(name))) {
                return;
            }
            if (!hasPeers
                    && List.of(RootPassword.VARIABLE, RootPassword.FILE_VARIABLE)
                            .contains(variable)) {
                // As in Bitnami's image, quotes are part of a password, and the file wins.
                rootPassword = new RootPassword(new Setting(variable, value));
            } else if (hasPeers || FlagTable.ruleOf(name).isEmpty()) {
                unused.add(variable);
            } else {
                settings.put(name, new Setting(variable, unquoted(value)));
            }
        });
        if (!unused.isEmpty()) {
            ignore(
                    String.join(", ", unused),
                    hasPeers ? "this node is configured with --peers" : "etcd has no such flag");
        }
        return settings;
    }

    /** The variables that stand for a flag, the preferred one first. */
    public static List<String> variablesOf(String flag) {
        return List.of(variableOf(flag), variableOf(FlagTable.EXPERIMENTAL + flag));
    }

    private static String variableOf(String flag) {
        return PREFIX + flag.toUpperCase(Locale.ROOT).replace('-', '_');
    }

    /** Whether any flag is set that only makes sense for a member that is described as in etcd. */
    public boolean describeMember() {
        return translated.keySet().stream()
                .anyMatch(name -> name.equals("data-dir")
                        || FlagTable.ruleOf(name).orElseThrow().treatment() == Treatment.MEMBER);
    }

    /** The password for the user root of a new cluster. */
    public Optional<RootPassword> rootPassword() {
        return Optional.ofNullable(rootPassword);
    }

    /** A flag that is translated, by its name without dashes. */
    public Optional<Setting> get(String flag) {
        return Optional.ofNullable(translated.get(flag));
    }

    /**
     * A flag for which the node has an option of its own; empty if that option overrides it. The command line overrides
     * all else, and elsewhere the option wins.
     *
     * @param value the value of that option, or null
     * @throws BadInputException if both are on the command line
     */
    public Optional<Setting> unlessSet(String flag, String option, Object value) {
        Optional<Setting> setting = get(flag);
        if (value == null || setting.isEmpty()) {
            return setting;
        }
        if (setting.get().isFlag()) {
            if (ownArguments.stream().noneMatch(it -> it.equals(option) || it.startsWith(option + "="))) {
                return setting;
            }
            throw setting.get().error(option + " is set, too; remove one of them");
        }
        ignore(setting.get().origin(), option + " is set");
        return Optional.empty();
    }

    /** Warns that a setting, or a part of it, has no effect. */
    public void ignore(String origin, String reason) {
        warn("ignoring " + origin + ": " + reason);
    }

    /** Adds a line to {@link #warnings}. */
    public void warn(String warning) {
        warnings.add(warning);
    }

    /** The lines for the node's log: what is ignored and why, and what is not protected. */
    public List<String> warnings() {
        return List.copyOf(warnings);
    }
}
