package dev.seaworthy.sim.server.client;

import dev.seaworthy.kv.DeleteRange;
import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.Range;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.KvRequest;
import dev.seaworthy.sim.event.ClientEvent;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.kernel.KeyedRandom;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.oracle.ghost.TimeBound;
import dev.seaworthy.sim.scenario.ClientStep;
import dev.seaworthy.sim.scenario.FaultKind;
import dev.seaworthy.sim.scenario.MembershipAction;
import dev.seaworthy.sim.scenario.RequestFeature;
import dev.seaworthy.sim.scenario.ServerSpec;
import dev.seaworthy.sim.scenario.WorkloadSpec;
import dev.seaworthy.sim.server.Environment;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * One client. It begins its operations at drawn times, so that several may be under way. After the heal, when all have
 * ended, it writes and reads once more, and repeats that until it succeeds. Not thread safe.
 */
final class ServedClient {
    private static final long CERTAIN_PPM = KeyedRandom.CERTAIN_PPM;

    /** No operation from this number on has begun. */
    long nextOperation;

    private final Environment world;
    private final int number;
    private final WorkloadSpec workload;
    private final Libraries libraries;
    /** By number, the operations and their times; null if the client performs its whole workload. */
    private final TreeMap<Long, Long> steps;

    private final StandbyWorkload standby;
    private final List<Operation> begun = new ArrayList<>();
    private long lastBegunNanos;
    private boolean hasBegunAll;
    /** When the closing operation began; -1 before that. */
    private long closingNanos = -1;

    private boolean done;

    ServedClient(Environment world, int number) {
        this.world = world;
        this.number = number;
        workload = world.scenario().workload();
        libraries = new Libraries(world, world.scenario().nodes() + number, UserWorkload.userOf(number));
        standby = new StandbyWorkload(world, number, libraries, workload.operationsPerClient() + 1L);
        List<ClientStep> listed = world.scenario().operations();
        steps = listed == null ? null : new TreeMap<>();
        if (listed != null) {
            listed.stream().filter(it -> it.client() == number).forEach(it -> steps.put(it.operation(), it.atNanos()));
        }
    }

    /** Schedules the beginning of a standby, which is left out if the client is closing by then. */
    void scheduleStandby(long atNanos) {
        world.schedule(atNanos, 0, () -> {
            if (closingNanos < 0) {
                standby.begin();
            }
        });
    }

    void scheduleCanary() {
        Operation operation = operation(workload.operationsPerClient() + 3L);
        long atNanos = world.scenario().healNanos() - operation.units(2 + number);
        if (atNanos > world.now()
                && (number == 1 || number == 2 && workload.hasUsers())
                && KeyWorkload.keys(operation).uses(RequestFeature.CANARIES, 100)) {
            ClientLibrary library = number == 1 ? libraries.certifiedRoot() : libraries.certifiedUser();
            world.schedule(atNanos, 0, () -> CanaryClient.call(operation, library.channel()));
        }
    }

    /** Creates the subscription of this client. */
    Subscriber newSubscriber() {
        return new Subscriber(operation(workload.operationsPerClient() + 2L), libraries.application);
    }

    /** Lends this client's connections to the operator. */
    OperatorSession newOperatorSession(MembershipAction action) {
        Operation operation = operation(workload.operationsPerClient() + 3L + action.id());
        operation.begin(() -> "as the operator: " + Sentence.spaced(action.kind()));
        return new OperatorSession(operation, libraries.certifiedRoot().channel());
    }

    void scheduleNext() {
        Long next = steps == null ? Long.valueOf(nextOperation) : steps.ceilingKey(nextOperation);
        if (next == null || next >= workload.operationsPerClient()) {
            hasBegunAll = true;
            return;
        }
        long atNanos = steps == null ? world.now() + thinkNanos(next) : Math.max(world.now(), steps.get(next));
        world.schedule(atNanos, 0, () -> {
            nextOperation = next + 1;
            scheduleNext();
            begin(operation(next));
        });
    }

    private Operation operation(long position) {
        return new Operation(world, /* client= */ number, /* number= */ position);
    }

    /** Bursts leave the mean unchanged. */
    private long thinkNanos(long operation) {
        int burstPpm = world.spec().burstPpm();
        if (world.draws().chance(burstPpm, RandomStream.WORKLOAD, number, operation, 0)) {
            return 0;
        }
        long meanNanos = (long) ((double) workload.thinkMeanNanos() * CERTAIN_PPM / (CERTAIN_PPM - burstPpm));
        return world.draws().exponential(meanNanos, RandomStream.WORKLOAD, number, operation, 1);
    }

    private void begin(Operation operation) {
        boolean reads = operation.draws.chance(workload.getPpm());
        if (world.faults().isActive(FaultKind.IDLE) || !reads && world.faults().isActive(FaultKind.READ_ONLY)) {
            world.emit(() -> new ClientEvent.OperationLeftOut(number, operation.number));
            return;
        }
        begun.add(operation);
        lastBegunNanos = world.now();
        if (world.faults().isActive(FaultKind.READ_ONLY) || !beginSpecial(operation)) {
            if (reads) {
                KeyWorkload.read(operation, libraries.draw(operation, 50));
            } else {
                KeyWorkload.write(operation, libraries.draw(operation, 50));
            }
        }
    }

    /** Begins an operation that is not about keys; false if the draws choose none. */
    private boolean beginSpecial(Operation operation) {
        DrawSequence draws = operation.draws;
        ServerSpec spec = world.spec();
        // All are drawn in any case, so that removing one workload leaves the other operations as they are.
        boolean locks = draws.chance(workload.hasLocks() ? workload.lockPpm() / 2 : 0);
        boolean leases = draws.chance(workload.hasLeases() ? workload.leasePpm() : 0);
        boolean users = draws.chance(workload.hasUsers() ? workload.userPpm() : 0);
        boolean members = draws.chance(spec.memberPpm());
        boolean maintenance = draws.chance(spec.maintenancePpm());
        boolean application = draws.chance(spec.applicationPpm());
        if (spec.stress() != null && draws.percent(spec.stress().operationPercent())) {
            StressWorkload.perform(operation, libraries.certifiedRoot());
            return true;
        }
        if (locks) {
            LockWorkload.perform(operation, libraries.draw(operation, 70));
        } else if (leases) {
            LeaseWorkload.perform(operation, libraries.draw(operation, 50));
        } else if (users) {
            UserWorkload.perform(operation, libraries);
        } else if (members) {
            AdminWorkload.changeMembers(operation, libraries.draw(operation, 80));
        } else if (maintenance) {
            AdminWorkload.maintain(operation, libraries.draw(operation, 50));
        } else if (application && spec.hasDurableApplication() && draws.percent(25)) {
            AdminWorkload.backUp(operation, libraries.draw(operation, 90));
        } else if (application) {
            ApplicationWorkload.perform(operation, libraries.application);
        }
        return locks || leases || users || members || maintenance || application;
    }

    /** Whether the client has finished. Called repeatedly after the heal; begins the closing operation in time. */
    boolean finish() {
        if (closingNanos < 0 && hasBegunAll && begun.stream().allMatch(Operation::isEnded)) {
            closingNanos = world.now();
            // No time limit holds for a client that waits at each removed machine in turn.
            Operation closing =
                    operation(workload.operationsPerClient()).withLongTimeout().withSyncedEndpoints();
            closing.begin(() -> "delete a key and read all");
            begun.add(closing);
            close(closing);
        }
        standby.finish();
        return done;
    }

    /** A deletion, because it needs no space, of a key that nothing else writes. */
    private void close(Operation closing) {
        ClientLibrary library = libraries.certifiedRoot();
        Runnable again = () -> closing.after(1 + closing.units(1) / 8, () -> close(closing));
        DeleteRange delete = new DeleteRange(KeyRange.single(closing.uniqueValue()), false);
        KeyWorkload.write(closing, library, delete, deleted -> {
            if (deleted.cause() != null) {
                again.run();
                return;
            }
            library.call(closing, KvRequest.Read.of(Range.of(KeyRange.all()), false), read -> {
                done = read.cause() == null || read.cause() == Cause.REPLY_TOO_LARGE;
                if (done) {
                    closing.end(read);
                } else {
                    again.run();
                }
            });
        });
    }

    /** Since when an answer is due; -1 if none is. */
    long waitsSince() {
        if (closingNanos >= 0) {
            return done ? -1 : closingNanos;
        }
        long dueNanos = lastBegunNanos + TimeBound.BALANCE.nanos(world.scenario());
        return hasBegunAll && dueNanos < world.now() ? dueNanos : -1;
    }

    int operations() {
        return begun.size();
    }
}
