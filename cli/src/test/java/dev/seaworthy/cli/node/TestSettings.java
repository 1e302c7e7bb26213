package dev.seaworthy.cli.node;

import dev.seaworthy.cli.common.OptionDefaults;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.node.RaftNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import picocli.CommandLine;

/** Reads the settings of a node as the command does, but with any environment, and without starting it. */
final class TestSettings {
    private TestSettings() {}

    static NodeSettings of(Map<String, String> environment, List<String> arguments) {
        NodeCommand node = new NodeCommand();
        new CommandLine(node)
                .setDefaultValueProvider(new OptionDefaults(new NodeDefaults(environment)::of))
                .parseArgs(arguments.toArray(String[]::new));
        return node.options.settings(environment);
    }

    /** Creates the data of one node of a cluster with the nodes 1 to {@code size}. */
    static Path format(Path data, long node, int size) {
        List<Member> members = LongStream.rangeClosed(1, size)
                .mapToObj(id -> new Member(id, id))
                .toList();
        RaftNode.format(data, 7, new Member(node, node), Configuration.ofVoters(members));
        return data;
    }
}
