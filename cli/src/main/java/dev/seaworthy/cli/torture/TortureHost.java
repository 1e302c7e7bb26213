package dev.seaworthy.cli.torture;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.engine.core.Limits;
import dev.seaworthy.engine.group.HostOptions;
import dev.seaworthy.node.HostListener;
import dev.seaworthy.node.NodeHalt;
import dev.seaworthy.service.GroupServer;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import org.slf4j.LoggerFactory;

/** The process of one host under torture: a {@link GroupServer} of {@link TextMapMachine}s. */
public final class TortureHost {
    /** Few, so that restarts and moves go through snapshots. */
    private static final int SNAPSHOT_ENTRIES = 100;

    private TortureHost() {}

    /**
     * Runs until the host or a replica halts, or the input ends.
     *
     * @param arguments the data directory, the node id, the hosts, the client address, and the election timeout
     */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        ((Logger) LoggerFactory.getLogger("dev.seaworthy")).setLevel(Level.INFO);
        Thread input = new Thread(TortureHost::exitAtEndOfInput, "seaworthy-input");
        input.setDaemon(true);
        input.start();
        long electionNanos = Duration.parse(arguments[4]).toNanos();
        Limits limits = HostOptions.DEFAULT
                .limits()
                .withTimeoutsNanos(electionNanos / 5, electionNanos, 2 * electionNanos)
                .withTrailingEntries(SNAPSHOT_ENTRIES / 2);
        GroupServer server = GroupServer.builder()
                .directory(Path.of(arguments[0]))
                .nodeId(Long.parseLong(arguments[1]))
                .hosts(arguments[2])
                .clientAddress(arguments[3])
                .options(HostOptions.DEFAULT.withLimits(limits).withSnapshotEntries(SNAPSHOT_ENTRIES))
                .stateMachines(group -> new TextMapMachine())
                .listener(new HostListener() {
                    @Override
                    public void onGroupHalted(long groupId, NodeHalt halt) {
                        fail("group " + groupId, halt);
                    }
                })
                .start();
        fail("the host", server.awaitHalt());
    }

    private static void fail(String subject, NodeHalt halt) {
        LoggerFactory.getLogger(TortureHost.class).error("{} has halted: {}", subject, halt);
        System.exit(ExitCode.FOUND);
    }

    private static void exitAtEndOfInput() {
        try {
            System.in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException gone) {
            // As good as its end.
        }
        System.exit(ExitCode.CLEAN);
    }
}
