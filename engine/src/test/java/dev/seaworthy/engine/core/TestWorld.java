package dev.seaworthy.engine.core;

import java.util.ArrayList;
import java.util.List;

/** A {@link StoryWorld} for tests: runs the same commands and returns their trace. */
final class TestWorld {
    private final StoryWorld world = new StoryWorld();
    private final List<String> lines = new ArrayList<>();

    /** Node 1 leads this many nodes in term 1. Its first entry is committed, and all nodes know that. */
    static TestWorld ledByNode1(int nodes, String... before) {
        TestWorld world = new TestWorld();
        world.run(before);
        StringBuilder all = new StringBuilder();
        for (int i = 1; i <= nodes; i++) {
            all.append(' ').append(i);
        }
        return world.run("cluster " + nodes, "campaign 1", "settle" + all, "heartbeat 1", "settle" + all);
    }

    TestWorld run(String... commands) {
        for (String command : commands) {
            lines.addAll(world.run(command));
            // Every test goes on with copies, and so shows that nothing of a core's state is missing from them.
            world.nodes.values().stream()
                    .filter(node -> node.core != null && node.core.effects().isEmpty())
                    .forEach(node -> node.core = node.core.fork());
        }
        return this;
    }

    /** Runs these commands and returns their trace only. */
    String told(String... commands) {
        lines.clear();
        run(commands);
        return String.join("\n", lines);
    }

    RaftCore core(long nodeId) {
        return world.nodes.get(nodeId).core;
    }
}
