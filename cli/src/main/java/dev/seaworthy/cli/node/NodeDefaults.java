package dev.seaworthy.cli.node;

import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.etcdflags.EtcdConfigFile;
import dev.seaworthy.cli.etcdflags.Setting;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Model.OptionSpec;

/**
 * What the options of {@code seaworthy node} are that its command line leaves out: what the environment says, else the
 * configuration file. One for each command line.
 */
public final class NodeDefaults {
    /**
     * The {@code fallbackValue} of every flag that has a default here. Without it, picocli takes a flag on the command
     * line for the opposite of its default.
     */
    static final String TRUE = "true";

    private final Map<String, String> environment;

    /** By the file that the command line names, of which picocli may not have read enough when it first asks. */
    private final Map<Path, NodeConfigFile> files = new HashMap<>();

    private final Map<Setting, Map<String, Setting>> etcdFiles = new HashMap<>();

    public NodeDefaults(Map<String, String> environment) {
        this.environment = environment;
    }

    /** @throws BadInputException where the file, the environment or this value means nothing */
    public Optional<String> of(OptionSpec option) {
        NodeCommand node = (NodeCommand) option.command().userObject();
        NodeConfigFile own = files.computeIfAbsent(node.options.config, this::read);
        Optional<Setting> yaml = EtcdConfigFile.chosen(node.options.etcdArguments, environment);
        boolean readsYaml = yaml.isPresent()
                && node.options.peers == null
                && own.text("peers").isEmpty();
        return (readsYaml ? own.withEtcdFile(etcdFiles.computeIfAbsent(yaml.get(), EtcdConfigFile::read)) : own)
                .textOf(option);
    }

    private NodeConfigFile read(Path named) {
        return NodeConfigFile.chosen(named, environment)
                .map(NodeConfigFile::read)
                .orElseGet(NodeConfigFile::none)
                .withEnvironment(environment);
    }
}
