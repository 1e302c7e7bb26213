package dev.seaworthy.engine.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.application.ApplicationCommand;
import dev.seaworthy.engine.application.ApplicationLimits;
import dev.seaworthy.engine.application.CommandPrefix;
import dev.seaworthy.engine.core.Capabilities;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.CoreOptions;
import dev.seaworthy.engine.core.Limits;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.RoleName;
import dev.seaworthy.engine.durable.DurableApplication;
import dev.seaworthy.engine.durable.DurableLimits;
import dev.seaworthy.engine.durable.DurableObserver;
import dev.seaworthy.engine.durable.DurablePorts;
import dev.seaworthy.engine.durable.Manifest;
import dev.seaworthy.engine.durable.StateFiles;
import dev.seaworthy.engine.durable.StateWorkers;
import dev.seaworthy.engine.machine.CommandContext;
import dev.seaworthy.engine.machine.DurableStateMachine;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Node 1 leads, and node 3 needs a checkpoint. No checkpoint is ever completed. */
class HungCheckpointTest {
    private static final int HUNG_TIMEOUTS = 20;
    private static final DurableLimits LIMITS = new DurableLimits(8, 1024, 100, 8, 2, 1, HUNG_TIMEOUTS);
    private static final List<Member> MEMBERS = List.of(new Member(1, 1), new Member(2, 2), new Member(3, 3));

    private final List<Replica> replicas = new ArrayList<>();
    private final List<MemoryDisk> disks = new ArrayList<>();
    private final ArrayDeque<Runnable> jobs = new ArrayDeque<>();
    private int checkpoints;
    private boolean isThirdConnected;
    private long now;

    @BeforeEach
    void leaveTheThirdBehind() {
        for (Member member : MEMBERS) {
            MemoryDisk disk = new MemoryDisk();
            DurablePorts ports =
                    new DurablePorts(directory -> new Records(), new NoFiles(), this::submit, new DurableObserver() {});
            DurableApplication application =
                    DurableApplication.open(ports, CommandPrefix.NONE, ApplicationLimits.DEFAULT, LIMITS);
            int capabilities = Capabilities.ALL | Capabilities.LATENCY_PROBES | application.capabilities();
            CoreOptions core = new CoreOptions(
                    member,
                    Limits.DEFAULT.withTrailingEntries(2),
                    member.nodeId(),
                    2 * disks.size(),
                    null,
                    capabilities);
            disks.add(disk);
            replicas.add(new Replica(
                    new ReplicaOptions(core, 10, 1 << 20, 0),
                    new Ports(
                            disk,
                            disk.snapshots,
                            (to, frame) -> send(member, to, frame),
                            application,
                            new ReplicaObserver() {}),
                    disk.restored(Configuration.ofVoters(MEMBERS)),
                    application.extensions()));
        }
        replicas.forEach(replica -> replica.start(now));
        runTimeouts(10);
        isThirdConnected = true;
        while (checkpoints == 0) {
            runTimeouts(1);
        }
    }

    @Test
    void leaderKeepsItsLogAndItsRoleForASlowCheckpoint() {
        runTimeouts(1);
        long snapshotIndex = first().core().status().snapshotIndex();

        runTimeouts(HUNG_TIMEOUTS - 4);

        assertEquals(snapshotIndex, first().core().status().snapshotIndex());
        assertEquals(RoleName.LEADER, first().core().role());
    }

    @Test
    void leaderCompactsItsLogAndHandsOverWhenACheckpointHangs() {
        long snapshotIndex = first().core().status().snapshotIndex();

        runTimeouts(HUNG_TIMEOUTS + 4);

        assertTrue(first().core().status().snapshotIndex() > snapshotIndex + 100);
        assertNotEquals(RoleName.LEADER, first().core().role());
        assertEquals(2, checkpoints, "its successor tries");
    }

    private Replica first() {
        return replicas.get(0);
    }

    private void submit(StateWorkers.Lane lane, Runnable work, Runnable done) {
        if (lane == StateWorkers.Lane.CHECKPOINT) {
            checkpoints++;
        } else {
            jobs.add(work);
            jobs.add(done);
        }
    }

    private void send(Member from, Member to, ByteBuffer[] frame) {
        if (isThirdConnected || from.nodeId() != 3 && to.nodeId() != 3) {
            replicas.get(MEMBERS.indexOf(to)).receive(ReplicaHarness.frame(frame));
        }
    }

    /** With a command every 10 ms. */
    private void runTimeouts(int timeouts) {
        long end = now + timeouts * Limits.DEFAULT.electionTimeoutMaxNanos();
        for (; now < end; now += 10_000_000) {
            for (int i = 0; i < replicas.size(); i++) {
                Replica replica = replicas.get(i);
                replica.propose(new ApplicationCommand.FireTimers(1).encode(), outcome -> {});
                replica.run(now);
                disks.get(i).sync(replica);
                disks.get(i).snapshots.work(replica);
            }
            while (!jobs.isEmpty()) {
                jobs.remove().run();
            }
        }
    }

    /** A database with nothing but its records. */
    private static final class Records implements DurableStateMachine {
        private final Map<Integer, byte[]> records = new TreeMap<>();

        @Override
        public byte[] apply(CommandContext context, byte[] command) {
            return command;
        }

        @Override
        public byte[] query(byte[] query) {
            return query;
        }

        @Override
        public void commit(int slot, byte[] record) {
            records.put(slot, record);
        }

        @Override
        public byte[] readRecord(int slot) {
            return records.get(slot);
        }

        @Override
        public void sync() {}

        @Override
        public CheckpointWriter checkpoint(Path directory) {
            return CheckpointWriter.DONE;
        }

        @Override
        public void close() {}
    }

    private static final class NoFiles implements StateFiles {
        private static final Path NONE = Path.of("none");

        @Override
        public void recover() {}

        @Override
        public Path current() {
            return NONE;
        }

        @Override
        public Path incoming() {
            return NONE;
        }

        @Override
        public Path checkpoint(long id) {
            return NONE;
        }

        @Override
        public List<Manifest.Item> list(Path directory) {
            return List.of();
        }

        @Override
        public void reserveCopy(Path directory, boolean mayFillDisk) {}

        @Override
        public void reserveIncoming(long bytes) {}

        @Override
        public void release(Path directory) {}

        @Override
        public void allocate(Path directory, List<Manifest.Item> items) {}

        @Override
        public byte[] read(Path file, long offset, int bytes) {
            return new byte[0];
        }

        @Override
        public void write(Path file, long offset, byte[] content) {}

        @Override
        public void install() {}

        @Override
        public void delete(Path directory) {}
    }
}
