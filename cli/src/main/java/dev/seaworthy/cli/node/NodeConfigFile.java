package dev.seaworthy.cli.node;

import static dev.seaworthy.cli.common.EnvironmentValues.unquoted;

import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.etcdflags.EtcdFlags;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.node.transport.PemText;
import dev.seaworthy.storage.files.Directories;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import picocli.CommandLine.Model.OptionSpec;

/**
 * A node's settings other than its command line: its configuration file, in the form of Java properties with a key for
 * each option of {@code seaworthy node}, and its environment, which overrides the file.
 */
public final class NodeConfigFile {
    /** What it is called where this command writes it. */
    public static final String NAME = "node.properties";

    private static final int METRICS_PORT = 9379;

    /**
     * A value.
     *
     * @param text what it is
     * @param origin where it stands: file and line, or variable
     * @param home what a relative path is meant from
     */
    private record Setting(String text, String origin, Path home) {}

    private final TreeMap<String, Setting> settings;

    private NodeConfigFile(TreeMap<String, Setting> settings) {
        this.settings = settings;
    }

    /** A file that says nothing. */
    public static NodeConfigFile none() {
        return new NodeConfigFile(new TreeMap<>());
    }

    /** The file that the option names, or else the environment. */
    static Optional<Path> chosen(Path option, Map<String, String> environment) {
        String named = environment.get(NodeConfigKeys.variableOf(NodeConfigKeys.CONFIG));
        return Optional.ofNullable(option).or(() -> Optional.ofNullable(named).map(Path::of));
    }

    /** @throws BadInputException where it cannot be read, has a key twice, or one that means nothing */
    public static NodeConfigFile read(Path file) {
        TreeMap<String, Setting> settings = new TreeMap<>();
        List<String> known = NodeConfigKeys.inFile();
        Path home = file.toAbsolutePath().getParent();
        for (PropertyEntry entry : PropertyEntry.read(file)) {
            entry.values().forEach((key, value) -> {
                if (!known.contains(key)) {
                    throw unknown(entry.origin(), key, known);
                }
                // Here already: further lines of a key would be reported as unknown names.
                requireNoPem(entry.origin(), key, value);
                String text = unquoted(value);
                if (text.isEmpty()) {
                    throw new BadInputException(
                            entry.origin() + ": " + key + " has no value; give it one, or remove the line");
                }
                Setting before = settings.put(key, new Setting(text, entry.origin(), home));
                if (before != null) {
                    throw new BadInputException(entry.origin() + ": " + key + " is already set at " + before.origin());
                }
            });
        }
        return new NodeConfigFile(settings);
    }

    /**
     * The text of a file in which these keys have these values, wherever and however they stood; the rest as it was.
     */
    static String changed(Path file, Map<String, String> values) {
        TreeMap<String, String> missing = new TreeMap<>(values);
        StringBuilder text = new StringBuilder();
        for (PropertyEntry entry : PropertyEntry.read(file)) {
            String key = entry.values().keySet().stream().findFirst().orElse("");
            text.append(missing.containsKey(key) ? key + "=" + missing.remove(key) : entry.text())
                    .append('\n');
        }
        missing.forEach(
                (key, value) -> text.append(key).append('=').append(value).append('\n'));
        return text.toString();
    }

    /**
     * The same, overruled by the variables {@code SEAWORTHY_NODE_*}. A variable {@code ETCD_*} for an option that has
     * etcd's name applies if nothing else sets that option.
     *
     * @throws BadInputException where one is meant for a node and means nothing
     */
    public NodeConfigFile withEnvironment(Map<String, String> environment) {
        TreeMap<String, Setting> more = new TreeMap<>(settings);
        Map<String, Setting> defaults = new TreeMap<>();
        List<String> keys = NodeConfigKeys.inFile();
        new TreeMap<>(environment).forEach((variable, value) -> {
            if (!variable.startsWith(NodeConfigKeys.PREFIX)
                    || variable.equals(NodeConfigKeys.variableOf(NodeConfigKeys.CONFIG))) {
                return;
            }
            String text = unquoted(value);
            String key = keys.stream()
                    .filter(it -> NodeConfigKeys.variableOf(it).equals(variable)
                            || NodeConfigKeys.defaultVariableOf(it).equals(variable))
                    .findFirst()
                    .orElseThrow(() -> unknown(
                            "the environment",
                            variable,
                            keys.stream().map(NodeConfigKeys::variableOf).toList()));
            requireNoPem(variable, key, value);
            if (!text.isEmpty()) {
                (variable.equals(NodeConfigKeys.variableOf(key)) ? more : defaults)
                        .put(key, new Setting(text, variable, Path.of("").toAbsolutePath()));
            }
        });
        for (String key : NodeConfigKeys.sharedWithEtcd()) {
            for (String variable : EtcdFlags.variablesOf(key)) {
                String text = unquoted(environment.getOrDefault(variable, ""));
                if (!text.isEmpty()) {
                    more.putIfAbsent(
                            key, new Setting(text, variable, Path.of("").toAbsolutePath()));
                }
            }
        }
        defaults.forEach(more::putIfAbsent);
        return new NodeConfigFile(more);
    }

    /** The same, with the shared options of etcd's YAML file, which override only etcd's variables. */
    NodeConfigFile withEtcdFile(Map<String, dev.seaworthy.cli.etcdflags.Setting> yaml) {
        TreeMap<String, Setting> more = new TreeMap<>(settings);
        for (String key : NodeConfigKeys.sharedWithEtcd()) {
            if (yaml.containsKey(key)
                    && (!more.containsKey(key) || EtcdFlags.variablesOf(key).contains(origin(key)))) {
                more.put(key, new Setting(yaml.get(key).text(), yaml.get(key).origin(), Path.of("")));
            }
        }
        return new NodeConfigFile(more);
    }

    private static void requireNoPem(String origin, String key, String value) {
        try {
            var _ = PemText.requirePath(value);
        } catch (IllegalArgumentException e) {
            throw new BadInputException(origin + ": " + key + ": " + e.getMessage(), e);
        }
    }

    private static BadInputException unknown(String where, String name, List<String> known) {
        return new BadInputException(where + ": unknown name \"" + name + "\"; did you mean \""
                + NodeConfigKeys.nearest(name, known) + "\"? Valid names are " + String.join(", ", known));
    }

    /** Writes what a node of a new cluster needs to know, its data beside it, and in comments what most will want. */
    static void write(Path file, long node, long clusterId, AddressMap peers, AddressMap clients) throws IOException {
        String text = String.format(
                Locale.ROOT,
                """
                id=%1$d
                cluster-id=%2$d
                data=data
                listen-peer=%3$s
                listen-client=%4$s
                peers=%5$s
                clients=%6$s

                # Without certificates, a node uses only the loopback interface.
                #tls-cert=node-%1$d.pem
                #tls-key=node-%1$d.key
                #tls-authorities=authorities.pem
                #tls-member-names=true

                # Probes and metrics.
                #metrics=%7$s
                """,
                node,
                clusterId,
                peers.byNode().get(node),
                clients.byNode().get(node),
                peers,
                clients,
                new HostPort(clients.byNode().get(node).host(), METRICS_PORT));
        Directories.replace(file, text.getBytes(StandardCharsets.UTF_8));
    }

    /** A path; one that is not absolute is meant from where the file is, or the process where a variable says it. */
    Optional<Path> path(String key) {
        return setting(key).map(it -> {
            try {
                return it.home().resolve(it.text());
            } catch (InvalidPathException e) {
                throw new BadInputException(it.origin() + ": " + key + ": " + e.getMessage(), e);
            }
        });
    }

    Optional<String> text(String key) {
        return setting(key).map(Setting::text);
    }

    Optional<Long> number(String key) {
        return read(key, Long::valueOf);
    }

    Optional<HostPort> address(String key) {
        return read(key, HostPort::parse);
    }

    public Optional<AddressMap> addresses(String key) {
        return read(key, AddressMap::parse);
    }

    /** The value of a boolean setting, if it is set. */
    Optional<Boolean> flag(String key) {
        return read(key, NodeConfigFile::flagOf);
    }

    /** The configured value of an option, in the syntax that the command line accepts, too. */
    Optional<String> textOf(OptionSpec option) {
        String key = NodeConfigKeys.keyOf(option);
        Class<?> type = option.type();
        if (type == String.class) {
            return text(key);
        }
        if (type == Duration.class || type.isEnum()) {
            return read(key, text -> requireConvertible(option, text));
        }
        Optional<?> value = type == Path.class
                ? path(key)
                : type == HostPort.class
                        ? address(key)
                        : type == AddressMap.class ? addresses(key) : type == boolean.class ? flag(key) : number(key);
        return value.map(Object::toString);
    }

    private static String requireConvertible(OptionSpec option, String text) {
        try {
            var _ = option.converters()[0].convert(text);
            return text;
        } catch (Exception e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private static Boolean flagOf(String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "true" -> true;
            case "false" -> false;
            default -> throw new IllegalArgumentException("expected true or false, not \"" + text + "\"");
        };
    }

    /** Where a value stands: file and line, or variable; empty where there is none. */
    String origin(String key) {
        return setting(key).map(Setting::origin).orElse("");
    }

    private Optional<Setting> setting(String key) {
        return Optional.ofNullable(settings.get(key));
    }

    private <T> Optional<T> read(String key, Function<String, T> reading) {
        return setting(key).map(it -> {
            try {
                return reading.apply(it.text());
            } catch (NumberFormatException e) {
                throw new BadInputException(
                        it.origin() + ": " + key + " must be a number, not \"" + it.text() + "\"", e);
            } catch (IllegalArgumentException e) {
                throw new BadInputException(it.origin() + ": " + key + ": " + e.getMessage(), e);
            }
        });
    }
}
