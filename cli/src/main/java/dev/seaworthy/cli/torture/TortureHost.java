package dev.seaworthy.cli.torture;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.cli.node.AddressMap;
import dev.seaworthy.cli.node.EndOfInput;
import dev.seaworthy.engine.core.Limits;
import dev.seaworthy.engine.group.HostOptions;
import dev.seaworthy.node.HostListener;
import dev.seaworthy.node.NodeHalt;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.service.GroupServer;
import dev.seaworthy.service.GroupServerBuilder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.LoggerFactory;

/** The process of one host under torture: a {@link GroupServer} of {@link TextMapMachine}s. */
public final class TortureHost {
    /** Few, so that restarts and moves go through snapshots. */
    private static final int SNAPSHOT_ENTRIES = 100;

    /**
     * A host that cannot reach another through its proxy tries the address that the other advertises, which would
     * bypass all partitions. So each advertises its port at this address, where it refuses connections.
     */
    private static final String ADVERTISED_HOST = "127.0.0.2";

    private TortureHost() {}

    /**
     * Runs until the host or a replica halts, or the input ends.
     *
     * @param arguments the data directory, the node id, the hosts, the client address, and the election timeout
     */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        ((Logger) LoggerFactory.getLogger("dev.seaworthy")).setLevel(Level.INFO);
        EndOfInput.watch();
        long node = Long.parseLong(arguments[1]);
        Map<Long, HostPort> hosts =
                new TreeMap<>(new AddressMap.Converter().convert(arguments[2]).byNode());
        HostPort own = hosts.get(node);
        hosts.put(node, new HostPort(ADVERTISED_HOST, own.port()));

        long electionNanos = Duration.parse(arguments[4]).toNanos();
        Limits limits = HostOptions.DEFAULT
                .limits()
                .withTimeoutsNanos(electionNanos / 5, electionNanos, 2 * electionNanos)
                .withTrailingEntries(SNAPSHOT_ENTRIES / 2);
        GroupServerBuilder server = GroupServer.builder()
                .directory(Path.of(arguments[0]))
                .nodeId(node)
                .hosts(hosts)
                .bindHost(own.host())
                .clientAddress(arguments[3])
                .options(HostOptions.DEFAULT.withLimits(limits).withSnapshotEntries(SNAPSHOT_ENTRIES))
                .stateMachines(group -> new TextMapMachine())
                .listener(new HostListener() {
                    @Override
                    public void onGroupHalted(long groupId, NodeHalt halt) {
                        fail("group " + groupId, halt);
                    }
                });
        try (Socket reserved = new Socket()) {
            reserved.bind(new InetSocketAddress(ADVERTISED_HOST, own.port()));
            fail("the host", server.start().awaitHalt());
        }
    }

    private static void fail(String subject, NodeHalt halt) {
        LoggerFactory.getLogger(TortureHost.class).error("{} has halted: {}", subject, halt);
        System.exit(ExitCode.FOUND);
    }
}
