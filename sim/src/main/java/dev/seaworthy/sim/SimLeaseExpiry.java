package dev.seaworthy.sim;

import dev.seaworthy.engine.host.ProposalOutcome;
import dev.seaworthy.engine.session.SessionCommand;
import dev.seaworthy.engine.session.SessionReply;
import dev.seaworthy.kv.KvCodec;
import dev.seaworthy.kv.KvStateMachine;
import dev.seaworthy.kv.LeaseCommand;
import dev.seaworthy.sim.client.ClientRequest;
import dev.seaworthy.sim.oracle.OutcomeOracle;

/**
 * Asks the cluster to end leases whose time is over, while its node leads. Whether that is so is decided by the time of
 * the log. If the scenario has sessions, the process opens one when it first needs it, like any client.
 */
final class SimLeaseExpiry {
    /** The number of all processes together, as a client. */
    private static final int CLIENT = 0;

    private static final byte[] EXPIRE = KvCodec.encode(new LeaseCommand.Expire());

    private final SimNode node;
    private final KvStateMachine store;
    private final World world;
    /** What has to be added to the machine's clock to get about the cluster time. */
    private long aheadNanos;

    private boolean busy;
    /** When to ask again at the earliest, by the machine's clock. */
    private long restsUntilNanos = Long.MIN_VALUE;

    private long session;
    private long sequence;

    SimLeaseExpiry(SimNode node, KvStateMachine store, World world) {
        this.node = node;
        this.store = store;
        this.world = world;
    }

    /** The store reflects the log up to this cluster time. */
    void applied(long timeNanos) {
        aheadNanos = timeNanos - node.localNow();
    }

    void look() {
        if (busy || !node.isLeader() || node.localNow() < restsUntilNanos) {
            return;
        }
        if (!store.view().hasDueLease(node.localNow() + aheadNanos)) {
            return;
        }
        busy = true;
        restsUntilNanos = node.localNow() + world.scenario().limits().heartbeatNanos();
        byte[] command = command();
        world.proposals().proposed(new ClientRequest(CLIENT, 0, 1, ClientRequest.Kind.PROPOSAL, 0, command));
        OutcomeOracle.Request pending = world.outcomes().asked(node.id(), "the end of leases", world.now());
        node.replica().propose(command, outcome -> {
            pending.answered();
            busy = false;
            if (outcome instanceof ProposalOutcome.Committed committed
                    && world.scenario().sessions() != null) {
                answered(SessionReply.decode(committed.result()));
            }
        });
    }

    private byte[] command() {
        if (world.scenario().sessions() == null) {
            // The array identifies the command's entry, so it must not be that of another one.
            return EXPIRE.clone();
        }
        return session == 0
                ? new SessionCommand.Open(0).encode()
                : new SessionCommand.Execute(session, ++sequence, EXPIRE).encode();
    }

    private void answered(SessionReply reply) {
        if (reply.status() == SessionReply.Status.OPENED) {
            session = reply.clientId();
            sequence = 0;
            world.history().opened(session, CLIENT);
            restsUntilNanos = node.localNow();
        } else if (!reply.isAnswered()) {
            session = 0;
        }
    }
}
