package dev.seaworthy.peers;

import dev.seaworthy.bench.embedded.GroupEngine;
import dev.seaworthy.bench.embedded.GroupSettings;
import dev.seaworthy.bench.embedded.HostAgent;
import dev.seaworthy.bench.typed.ByteAccounts;
import java.util.function.Consumer;

/**
 * The service of the benchmark {@code typed}, written by hand in bytes, on one group of SOFAJRaft. Its state is in
 * memory and its log is synced. Unlike the typed service, it has no sessions, snapshots, timeouts or answers.
 */
public final class JRaftAccounts implements GroupEngine {
    private final JRaftHost host;

    private JRaftAccounts(JRaftHost host) {
        this.host = host;
    }

    /** Runs a member; see {@link Place#of}. */
    public static void main(String[] arguments) throws Exception {
        HostAgent.serve(() -> new JRaftAccounts(
                new JRaftHost(Place.of(arguments), GroupSettings.ONE_GROUP, () -> new ByteAccounts.Hashed()::apply)));
    }

    @Override
    public boolean leads(int group) {
        return host.leads(group);
    }

    /** A deposit takes the place of the bytes, as it does in the typed service. */
    @Override
    public void put(int group, byte[] command, Consumer<Boolean> done) {
        host.put(group, ByteAccounts.randomDeposit(), done);
    }
}
