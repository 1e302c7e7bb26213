package dev.seaworthy.sim.server.client;

import dev.seaworthy.server.api.AuthRequest;
import dev.seaworthy.server.api.MaintenanceRequest;
import dev.seaworthy.server.api.Request;
import dev.seaworthy.sim.oracle.ghost.TimeBound;
import dev.seaworthy.sim.scenario.MembershipAction;
import dev.seaworthy.sim.scenario.TriggerEvent;
import dev.seaworthy.sim.scenario.WorkloadSpec;
import dev.seaworthy.sim.server.Environment;
import dev.seaworthy.sim.server.oracle.WatchOracle;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** All clients and watchers of a served run, and the steps in which the run comes to rest. Not thread safe. */
public final class ServedClients {

    private final Environment world;
    private final List<ServedClient> clients = new ArrayList<>();
    private final List<Watcher> watchers = new ArrayList<>();
    private final List<Subscriber> subscribers = new ArrayList<>();
    private final ConflictingRequests conflicts = new ConflictingRequests();
    private long restSinceNanos = -1;
    private boolean watchersStopped;

    /** Creates the clients, which {@link #start} starts. */
    public ServedClients(Environment world) {
        this.world = world;
        WorkloadSpec workload = world.scenario().workload();
        for (int number = 1; number <= workload.clients(); number++) {
            clients.add(new ServedClient(world, number));
        }
        for (int number = 1; number <= workload.watcherCount(); number++) {
            // The endpoint after those of the clients is the operator's.
            int endpoint = world.scenario().nodes() + workload.clients() + 1 + number;
            watchers.add(new Watcher(world, number, new Libraries(world, endpoint, UserWorkload.userOf(number))));
        }
    }

    /** Lets the clients go on with the operations that they have not begun in a lost cluster. */
    public void continueAfter(ServedClients lost) {
        for (int i = 0; i < clients.size(); i++) {
            clients.get(i).nextOperation = lost.clients.get(i).nextOperation;
        }
    }

    public void start() {
        clients.forEach(ServedClient::scheduleNext);
        clients.forEach(ServedClient::scheduleCanary);
        watchers.forEach(Watcher::start);
        if (world.spec().application() != null) {
            clients.stream()
                    .limit(world.spec().application().subscribers())
                    .forEach(it -> subscribers.add(it.newSubscriber()));
            subscribers.forEach(Subscriber::start);
        }
        if (world.spec().standbyNanos() != null && world.spec().standbyNanos() >= world.now() && !clients.isEmpty()) {
            clients.get(0).scheduleStandby(world.spec().standbyNanos());
        }
    }

    /** Returns the trigger if a request that has reached a server takes several steps. */
    public Optional<TriggerEvent> onRequest(Request<?> request) {
        boolean needsNoPassword = request instanceof AuthRequest.Authenticate
                && !world.oracles().log().latest().store().auth().enabled();
        return needsNoPassword ? Optional.empty() : conflicts.onRequest(request);
    }

    /** Begins an action that uses the servers. The node has triggered it; 0 if none has. */
    public void perform(MembershipAction action, int node) {
        OperatorSession session = clients.get(0).newOperatorSession(action);
        switch (action.kind()) {
            case REPLACE_UNREADY -> new MemberReplacement(session).step();
            case FREE_SPACE -> new SpaceRecovery(session).awaitAlarm();
            case EXCEED_LIMITS -> new ForbiddenRequests(session).send();
            case RESTORE ->
                session.call(
                        1 + (int) (world.now() % world.scenario().nodes()),
                        new MaintenanceRequest.Capture(),
                        session.operation()::end);
            default -> conflicts.send(session, action.trigger(), node);
        }
    }

    /** Since when a client, from 1, has been waiting for an answer that is due; -1 if it is not. */
    public long waitsSince(int client) {
        return clients.get(client - 1).waitsSince();
    }

    /** How many operations have begun. */
    public long operations() {
        return clients.stream().mapToLong(ServedClient::operations).sum();
    }

    /** Whether all clients have finished. Called repeatedly after the heal, which makes them finish. */
    public boolean finish() {
        boolean finished = true;
        for (ServedClient client : clients) {
            finished &= client.finish();
        }
        return finished
                && world.oracles().timers().haveFired()
                && !world.oracles().versions().isUpgradeDue()
                && subscribers.stream().allMatch(Subscriber::finish);
    }

    /**
     * Stops the watchers if each has seen everything, and returns whether they are stopped. Called repeatedly while the
     * store is at rest; reports a violation if a watcher does not get there.
     */
    public boolean stopWatchers() {
        restSinceNanos = restSinceNanos < 0 ? world.now() : restSinceNanos;
        long withinNanos = (long) TimeBound.ELECTION.units()
                * world.scenario().nodes()
                * world.scenario().progressUnitNanos();
        for (int i = 0; i < watchers.size() && !watchersStopped; i++) {
            String backlog = watchers.get(i).backlog();
            if (backlog != null) {
                if (world.now() - restSinceNanos > withinNanos) {
                    long millis = (world.now() - restSinceNanos) / 1_000_000;
                    world.report(WatchOracle.WATCHES, "LAGGARD", backlog, ", ", millis, " ms after the last operation");
                }
                return false;
            }
        }
        watchersStopped = true;
        watchers.forEach(Watcher::stop);
        return true;
    }
}
