package dev.seaworthy.sim.server.oracle;

import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.kv.Identity;
import dev.seaworthy.kv.KvCommand;
import dev.seaworthy.kv.KvQuery;
import dev.seaworthy.kv.KvReply;
import dev.seaworthy.kv.UserCommand;
import dev.seaworthy.kv.UserQuery;
import dev.seaworthy.kv.codec.KvCodec;
import dev.seaworthy.kv.members.CompositeStateMachine;
import dev.seaworthy.kv.members.MemberCodec;
import dev.seaworthy.kv.members.MemberDirectory;
import dev.seaworthy.kv.mvcc.StoreLimits;
import dev.seaworthy.kv.mvcc.StoreView;
import dev.seaworthy.kv.store.KvStateMachine;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.sim.client.Specification;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.oracle.ghost.ViolationSink;
import dev.seaworthy.sim.reference.KvReference;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The committed commands and the state after each. Replays them on the store's sequential specification, and checks
 * that every one gets the specification's reply. Not thread safe.
 */
public final class CommittedLog {
    private static final byte[] ENABLE_LARGE_TRANSACTIONS = KvCodec.encodeEnableLargeTransactions();
    private static final byte[] APPLICATION = CompositeStateMachine.forApplication(new byte[0]);

    /**
     * A command and the state after it.
     *
     * @param command without its user; null unless it is a command of the store
     * @param by the user that the command names; null for none
     * @param reply the specification's; null if {@code command} is
     * @param appliedNanos when the first replica has applied it, in virtual time
     */
    public record State(
            long index,
            KvCommand command,
            Identity by,
            KvReply reply,
            KvReference.SavedState moment,
            StoreView store,
            MemberDirectory members,
            long clusterNanos,
            long appliedNanos) {
        /** Whether the store has executed the command. */
        boolean tookEffect() {
            return command != null && !(reply instanceof KvReply.Refusal);
        }

        /** Why the store has refused the command; null if it has not. */
        Cause refusal() {
            return causeOf(reply);
        }
    }

    private final KvReference reference;
    /** Executes only the commands about the members' records. */
    private final CompositeStateMachine records = new CompositeStateMachine(changed -> {});

    private final List<State> states = new ArrayList<>();
    private final ViolationSink sink;

    CommittedLog(StoreLimits limits, ViolationSink sink) {
        reference = new KvReference(limits);
        this.sink = sink;
        states.add(new State(
                0, null, null, null, reference.now(), new KvStateMachine().view(), records.directory(), 0, 0));
    }

    static Cause causeOf(KvReply reply) {
        return reply instanceof KvReply.Refusal refusal ? Cause.of(refusal.reason()) : null;
    }

    static boolean isForStore(byte[] command) {
        return !isForApplication(command)
                && command[0] != MemberCodec.FIRST_BYTE
                && !Arrays.equals(command, ENABLE_LARGE_TRANSACTIONS);
    }

    static boolean isForApplication(byte[] command) {
        return command[0] == APPLICATION[0];
    }

    /** The first replica has applied a command, with this result and this state. */
    State append(LogEntry entry, byte[] result, StoreView store, long nowNanos) {
        byte[] payload = entry.payload();
        boolean forStore = isForStore(payload);
        KvCommand command = forStore ? KvCodec.decodeCommand(payload) : null;
        KvReply expected = forStore ? reference.apply(command, entry.timeNanos()) : null;
        if (forStore && !expected.equals(KvCodec.decodeReply(result))) {
            sink.report(
                    Specification.AS_SPECIFIED,
                    "WRONG_ANSWER",
                    "the command at ",
                    Sentence.index(entry.index()),
                    " was answered with " + KvCodec.decodeReply(result),
                    ", but the specification requires " + expected);
        }
        if (payload[0] == MemberCodec.FIRST_BYTE) {
            records.apply(entry.index(), entry.timeNanos(), payload);
        }
        Identity by = command instanceof UserCommand signed ? signed.by() : null;
        KvCommand unsigned = command instanceof UserCommand signed ? signed.command() : command;
        states.add(new State(
                entry.index(),
                unsigned,
                by,
                expected,
                reference.now(),
                store,
                records.directory(),
                entry.timeNanos(),
                nowNanos));
        return latest();
    }

    /** Adds a state that no valid command has caused. Members still estimate the cluster time from it. */
    void appendState(long index, long clusterNanos, StoreView store, long nowNanos) {
        states.add(new State(
                index, null, null, null, reference.now(), store, records.directory(), clusterNanos, nowNanos));
    }

    /** The specification, which has executed all commands. */
    public KvReference reference() {
        return reference;
    }

    /** The newest state of any replica. */
    public State latest() {
        return states.get(states.size() - 1);
    }

    /** The state of a replica that has applied the log up to this index. */
    public State at(long index) {
        return states.get(position(index));
    }

    /** The state at this index and all later ones. Valid until the next command. */
    List<State> since(long index) {
        return states.subList(position(index), states.size());
    }

    /** The commands after this index. Valid until the next command. */
    List<State> after(long index) {
        return states.subList(position(index) + 1, states.size());
    }

    /** The specification's reply to a query of a user, who is null if anonymous. */
    KvReply query(State state, Identity by, KvQuery query) {
        return reference.query(by == null ? query : new UserQuery(by, query), state.moment());
    }

    private int position(long index) {
        int low = 0;
        int high = states.size() - 1;
        while (low < high) {
            int middle = (low + high + 1) >>> 1;
            if (states.get(middle).index() <= index) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }
}
