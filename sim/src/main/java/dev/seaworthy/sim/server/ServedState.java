package dev.seaworthy.sim.server;

import dev.seaworthy.engine.application.ApplicationStateMachine;
import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.engine.entry.Encodable;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.engine.session.StateDigest;
import dev.seaworthy.kv.members.CompositeStateMachine;
import dev.seaworthy.kv.members.MemberCodec;
import dev.seaworthy.kv.members.MemberDirectory;
import dev.seaworthy.server.compaction.NewClusterMarker;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.scenario.ApplicationSpec;

/** The state machine of a served run: the store, the member records and the application. Not thread safe. */
final class ServedState {
    final CompositeStateMachine machine;

    private final CounterMachine counter = new CounterMachine();
    private final ApplicationSpec features;
    private final boolean isDurable;
    private long membersDigest;

    /**
     * @param database the durable application; null if there is none, or if its commands are not applied here
     * @param reports whether the application reports its timers and events to the oracles
     */
    ServedState(Environment world, int version, StateMachine database, boolean reports) {
        features = world.spec().application();
        isDurable = world.spec().hasDurableApplication();
        StateMachine hosted = world.spec().applicationPpm() > 0 ? counter : null;
        if (isDurable) {
            hosted = database;
        } else if (features != null) {
            hosted = new ApplicationStateMachine(
                    new PublishingCounter(counter, world, version, reports), features.toLimits());
        }
        machine = new CompositeStateMachine(
                this::onMembersChanged, hosted, world.spec().effectiveStoreLimits());
        if (world.spec().hasNewClusterMarker()) {
            NewClusterMarker.addTo(machine);
        }
    }

    /** Reports from now on if a counter that is confined to the replica's thread is restored on another. */
    void checkThreadOfRestore(Environment world, int node) {
        counter.onRestore = () -> {
            if (world.machine(node).isInSnapshotLoad() && !PublishingCounter.restoresInBackground(world)) {
                world.report(
                        "Snapshot",
                        "RESTORED_ON_OTHER_THREAD",
                        Sentence.node(node),
                        " restores its state machine in the background, which that has not allowed");
            }
        };
    }

    private void onMembersChanged(MemberDirectory directory) {
        membersDigest = new Digest().add(MemberCodec.encode(directory)).low();
    }

    /** Takes constant time. A database may be ahead of its replica, so only its index counts here. */
    StateDigest digest(long databaseIndex) {
        StateDigest store = machine.store().digest();
        Digest digest = new Digest(store.high(), store.low()).add(membersDigest).add(counter.count());
        if (isDurable) {
            return StateDigest.of(digest.add(databaseIndex));
        }
        return StateDigest.of(
                features == null
                        ? digest
                        : digest.add(Encodable.toBytes(machine.application().view())));
    }
}
