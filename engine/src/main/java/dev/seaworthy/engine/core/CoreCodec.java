package dev.seaworthy.engine.core;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Encodes a core's state in canonical form, which forks, digests and comparisons rely on, and decodes it. */
final class CoreCodec {
    private static final long VERSION = 6;

    /** A flag beside the number of the disk's condition. */
    private static final long USES_HEADROOM = 1 << 5;

    /** So is the number of full followers. */
    private static final int FULL_FOLLOWERS_SHIFT = 6;

    /** The values of {@link HardState#halt}, by their code. */
    private static final List<HaltCode> HALTS = Arrays.asList(null, HaltCode.DIVERGED, HaltCode.SPLIT_BRAIN);

    private CoreCodec() {}

    static byte[] encode(CoreState state) {
        if (!state.effects.isEmpty()) {
            throw new IllegalStateException("effects wait to be carried out");
        }
        StateWriter out = new StateWriter();
        out.writeLong(VERSION).writeLong(state.hardState.term()).writeMember(state.hardState.votedFor());
        out.writeLong(state.hardState.incarnation()).writeBoolean(state.hardState.recovering());
        out.writeLong(HALTS.indexOf(state.hardState.halt()));
        state.log.encode(out);
        state.configurations.encode(out);
        state.role.encode(out);
        state.durability.encode(out);
        state.askedReads.encode(out);
        state.backoff.encode(out);
        state.handovers.encode(out);
        out.writeLong(state.machineFitness.code());
        out.writeLong(state.commitIndex).writeLong(state.electionDeadlineNanos).writeLong(state.promisedUntilNanos);
        out.writeLong(state.nowNanos).writeLong(state.randomState).writeBoolean(state.halted);
        out.writeBoolean(state.blocksElection);
        out.writeLong(state.disk.number()
                | (state.usesHeadroom ? USES_HEADROOM : 0)
                | (long) state.fullFollowers.size() << FULL_FOLLOWERS_SHIFT);
        state.fullFollowers.forEach(out::writeMember);
        encodeSnapshots(state, out);
        out.writeLong(state.capabilities.size());
        for (Map.Entry<Member, Integer> known : state.capabilities.entrySet()) {
            out.writeMember(known.getKey()).writeLong(known.getValue());
        }
        return out.bytes();
    }

    static CoreState decode(CoreOptions options, byte[] bytes) {
        return decode(options, new StateReader(bytes));
    }

    static CoreState decode(CoreOptions options, StateReader in) {
        long version = in.readLong();
        if (version != VERSION) {
            throw new IllegalArgumentException("core state of version " + version + ", this code knows " + VERSION);
        }
        HardState hardState =
                new HardState(in.readLong(), in.readMember(), in.readLong(), in.readBoolean(), haltOf(in.readLong()));
        RaftLog log = RaftLog.decode(in);
        CoreState state = new CoreState(options, log, ConfigurationHistory.decode(in));
        state.hardState = hardState;
        state.role = Role.decode(in);
        state.durability = Durability.decode(in);
        state.askedReads = ForwardedReads.decode(in);
        state.backoff = Backoff.decode(options.limits(), in);
        state.handovers.decode(in);
        state.machineFitness = Fitness.of(in.readLong());
        state.commitIndex = in.readLong();
        state.electionDeadlineNanos = in.readLong();
        state.promisedUntilNanos = in.readLong();
        state.nowNanos = in.readLong();
        state.randomState = in.readLong();
        state.halted = in.readBoolean();
        state.blocksElection = in.readBoolean();
        long disk = in.readLong();
        state.disk = DiskCondition.of(disk & (USES_HEADROOM - 1));
        state.usesHeadroom = (disk & USES_HEADROOM) != 0;
        state.fullFollowers = Stream.generate(in::readMember)
                .limit(disk >> FULL_FOLLOWERS_SHIFT)
                .toList();
        decodeSnapshots(state, in);
        int known = in.count();
        for (int i = 0; i < known; i++) {
            state.capabilities.put(in.readMember(), (int) in.readLong());
        }
        in.requireEnd();
        return state;
    }

    private static void encodeSnapshots(CoreState state, StateWriter out) {
        out.writeBoolean(state.snapshot != null);
        if (state.snapshot != null) {
            state.snapshot.encode(out);
        }
        out.writeLong(state.heldSnapshots.size());
        for (RetainedSnapshot held : state.heldSnapshots) {
            held.snapshot().encode(out);
            out.writeLong(held.afterIo());
        }
        out.writeBoolean(state.incoming != null);
        if (state.incoming != null) {
            state.incoming.snapshot().encode(out);
            out.writeLong(state.incoming.offset()).writeBoolean(state.incoming.finishing());
        }
    }

    private static void decodeSnapshots(CoreState state, StateReader in) {
        state.snapshot = in.readBoolean() ? SnapshotMeta.decode(in) : null;
        int held = in.count();
        for (int i = 0; i < held; i++) {
            state.heldSnapshots.add(new RetainedSnapshot(SnapshotMeta.decode(in), in.readLong()));
        }
        state.incoming = in.readBoolean()
                ? new IncomingSnapshot(SnapshotMeta.decode(in), in.readLong(), in.readBoolean())
                : null;
    }

    private static HaltCode haltOf(long code) {
        if (code < 0 || code >= HALTS.size()) {
            throw new IllegalArgumentException("no halt has the code " + code);
        }
        return HALTS.get((int) code);
    }
}
