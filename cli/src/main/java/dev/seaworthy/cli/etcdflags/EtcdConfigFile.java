package dev.seaworthy.cli.etcdflags;

import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.EnvironmentValues;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.schema.CoreSchema;

/** Reads the YAML file of {@code --config-file} as the flags that it stands for. */
public final class EtcdConfigFile {
    static final String FLAG = "config-file";

    private static final String CLIENT_SECTION = "client-transport-security";
    private static final String PEER_SECTION = "peer-transport-security";
    private static final Set<String> SECURITY_KEYS = Set.of(
            "cert-file",
            "key-file",
            "client-cert-file",
            "client-key-file",
            "client-cert-auth",
            "trusted-ca-file",
            "auto-tls",
            "allowed-cn",
            "allowed-hostname",
            "skip-client-san-verification");

    private final Path file;
    private final Map<String, Setting> settings = new TreeMap<>();

    private EtcdConfigFile(Path file) {
        this.file = file;
    }

    /** The file that the command line names, or else the environment. */
    public static Optional<Setting> chosen(EtcdArguments arguments, Map<String, String> environment) {
        String variable = EtcdFlags.variablesOf(FLAG).get(0);
        Setting otherwise = new Setting(variable, EnvironmentValues.unquoted(environment.getOrDefault(variable, "")));
        return Optional.of(arguments.flags().getOrDefault(FLAG, otherwise)).filter(it -> !"".equals(it.text()));
    }

    /**
     * Returns the settings that have a value, by the name of their flag. Names that etcd lacks are included.
     *
     * @throws BadInputException if the file cannot be read or is malformed
     */
    public static Map<String, Setting> read(Setting named) {
        EtcdConfigFile config = new EtcdConfigFile(named.asReadableFile());
        for (NodeTuple entry : config.entries(config.parse())) {
            String key = config.scalar(entry.getKeyNode());
            if (key.equals(CLIENT_SECTION) || key.equals(PEER_SECTION)) {
                config.entries(entry.getValueNode()).forEach(inner -> config.addSecurity(key, inner));
            } else if (entry.getValueNode() instanceof MappingNode section
                    && FlagTable.ruleOf(key).isEmpty()) {
                section.getValue().forEach(inner -> config.add(key + "." + config.scalar(inner.getKeyNode()), inner));
            } else {
                config.add(FlagTable.stableName(key), entry);
            }
        }
        config.settings.values().removeIf(it -> it.text().isEmpty());
        return config.settings;
    }

    private Node parse() {
        try (InputStream in = Files.newInputStream(file)) {
            return new Compose(
                            LoadSettings.builder().setSchema(new CoreSchema()).build())
                    .composeInputStream(in)
                    .orElseThrow(() -> new BadInputException(file + " has no settings; is it the right file?"));
        } catch (MarkedYamlEngineException e) {
            throw new BadInputException(at(e.getProblemMark()) + ": invalid YAML: " + e.getProblem(), e);
        } catch (IOException | YamlEngineException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            String reason = cause instanceof CharacterCodingException
                    ? "it is not UTF-8 text; save it as UTF-8"
                    : cause.getMessage();
            throw new BadInputException("cannot read " + file + ": " + reason, e);
        }
    }

    private void addSecurity(String section, NodeTuple entry) {
        String key = scalar(entry.getKeyNode());
        boolean forPeers = section.equals(PEER_SECTION);
        if (!SECURITY_KEYS.contains(key)) {
            add(section + "." + key, entry);
        } else if (key.startsWith("allowed-")) {
            add((forPeers ? "peer-cert-" : "client-cert-") + key, entry);
        } else {
            add(forPeers ? "peer-" + key : key, entry);
        }
    }

    private void add(String flag, NodeTuple entry) {
        Node key = entry.getKeyNode();
        Setting setting = new Setting(at(key.getStartMark()) + ": " + scalar(key), text(flag, entry.getValueNode()));
        Setting before = settings.put(flag, setting);
        if (before != null && !before.text().equals(setting.text())) {
            throw setting.error("this contradicts " + before.origin() + "; remove one of them");
        }
    }

    /** The value in the syntax of the flag. etcd reads the booleans of YAML 1.1, and durations in nanoseconds. */
    private String text(String flag, Node value) {
        if (value instanceof SequenceNode list) {
            return list.getValue().stream().map(this::scalar).collect(Collectors.joining(","));
        }
        String text = scalar(value);
        if (flag.equals("watch-progress-notify-interval") && text.matches("[0-9]+")) {
            return text.equals("0") ? "" : text + "ns";
        }
        if (flag.matches(".*(cert-auth|auto-tls)|(enable|force)-.*") && text.matches("(?i)yes|no|on|off")) {
            return String.valueOf(text.matches("(?i)yes|on"));
        }
        return text;
    }

    private List<NodeTuple> entries(Node node) {
        if (node instanceof MappingNode mapping) {
            return mapping.getValue();
        }
        if (node instanceof ScalarNode && scalar(node).isEmpty()) {
            return List.of();
        }
        throw new BadInputException(at(node.getStartMark()) + ": expected YAML lines of the form \"key: value\"");
    }

    /** Empty for YAML's null. */
    private String scalar(Node node) {
        if (!(node instanceof ScalarNode scalar)) {
            throw new BadInputException(at(node.getStartMark()) + ": expected a single value; check the indentation");
        }
        return scalar.isPlain() && scalar.getValue().matches("(?i)~|null")
                ? ""
                : scalar.getValue().strip();
    }

    private String at(Optional<Mark> mark) {
        return file + mark.map(it -> ":" + (it.getLine() + 1)).orElse("");
    }
}
