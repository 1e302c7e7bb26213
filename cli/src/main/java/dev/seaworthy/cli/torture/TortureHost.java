package dev.seaworthy.cli.torture;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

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
import dev.seaworthy.sim.bank.Bank;
import dev.seaworthy.typed.Relay;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.LoggerFactory;

/**
 * The process of one host under torture: a {@link GroupServer} of {@link TextMapMachine}s, or of a {@link TortureBank}.
 */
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
     * @param arguments the data directory, the node id, the hosts, their client addresses, the election timeout, and
     *     the file for the receipts of the bank, which is empty without one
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
                .clientAddresses(arguments[3])
                .options(HostOptions.DEFAULT.withLimits(limits).withSnapshotEntries(SNAPSHOT_ENTRIES))
                .listener(new HostListener() {
                    @Override
                    public void onGroupHalted(long groupId, NodeHalt halt) {
                        fail("group " + groupId, halt);
                    }
                });
        try (Socket reserved = new Socket()) {
            reserved.bind(new InetSocketAddress(ADVERTISED_HOST, own.port()));
            GroupServer host = arguments[5].isEmpty()
                    ? server.stateMachines(_ -> new TextMapMachine()).start()
                    : startBank(server, Path.of(arguments[5]));
            fail("the host", host.awaitHalt());
        }
    }

    private static GroupServer startBank(GroupServerBuilder server, Path receipts) throws IOException {
        GroupServer host =
                server.durableStateMachines(_ -> TortureBank.SERVICE.onDisk()).start();
        Relay relay = Relay.of(TortureBank.SERVICE)
                .to(Bank.RECEIPTS, (_, id) -> Files.writeString(receipts, id + "\n", CREATE, APPEND));
        host.addLeadershipListeners(relay.on(host.client()));
        return host;
    }

    private static void fail(String subject, NodeHalt halt) {
        LoggerFactory.getLogger(TortureHost.class).error("{} has halted: {}", subject, halt);
        System.exit(ExitCode.FOUND);
    }
}
