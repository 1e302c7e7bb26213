package dev.seaworthy.sim.story;

import dev.seaworthy.sim.Violation;
import dev.seaworthy.sim.campaign.Runs;
import dev.seaworthy.sim.event.ClientEvent;
import dev.seaworthy.sim.event.ClientEvent.RequestSent;
import dev.seaworthy.sim.event.RunEvent;
import dev.seaworthy.sim.scenario.ClientStep;
import dev.seaworthy.sim.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A run and its events.
 *
 * @param violation the property that was broken, if any; if the run does not know when, the time of the last event is
 *     used
 * @param events the events, in order
 */
public record TracedRun(Optional<Violation> violation, List<Timed> events) {
    /**
     * An event and its time.
     *
     * @param atNanos when it happened, in virtual nanoseconds
     * @param number its line in the timeline of the whole run, from 1; 0 if it has none, or before {@link GroupView}
     */
    public record Timed(long atNanos, RunEvent event, int number) {
        public Timed(long atNanos, RunEvent event) {
            this(atNanos, event, 0);
        }
    }

    public TracedRun {
        events = List.copyOf(events);
    }

    /** Runs a scenario and keeps its events. */
    public static TracedRun of(Runs runs, Scenario scenario) {
        List<Timed> events = new ArrayList<>();
        Optional<Violation> violation = runs.run(scenario, (atNanos, event) -> events.add(new Timed(atNanos, event)));
        return new TracedRun(violation.map(found -> timed(found, events)), GroupView.of(events));
    }

    private static Violation timed(Violation violation, List<Timed> events) {
        return violation.atNanos() > 0 || events.isEmpty()
                ? violation
                : new Violation(
                        violation.violated(), events.get(events.size() - 1).atNanos());
    }

    /**
     * The operations that clients started or left out, each at the time at which its client turned to it. A scenario
     * with exactly these operations gives the same run, up to its violation.
     */
    public List<ClientStep> operations(Scenario scenario) {
        List<ClientStep> steps = new ArrayList<>();
        long failedNanos = violation.map(Violation::atNanos).orElse(-1L);
        for (int client = 1; client <= scenario.workload().clients(); client++) {
            TreeMap<Long, Long> begun = begun(client);
            if (scenario.effectiveServer() != null && failedNanos >= scenario.healNanos()) {
                // After the heal, a client without a next operation would begin its closing one.
                Long last = begun.lowerKey((long) scenario.workload().operationsPerClient());
                begun.put(last == null ? 0 : last + 1, failedNanos + 1);
            }
            for (var one : begun.entrySet()) {
                if (one.getKey() < scenario.workload().operationsPerClient()) {
                    steps.add(new ClientStep(client, one.getKey(), one.getValue()));
                }
            }
        }
        return steps;
    }

    private TreeMap<Long, Long> begun(int client) {
        TreeMap<Long, Long> begun = new TreeMap<>();
        // An operation begins with the request for the session that it needs.
        long sessionAskedAt = -1;
        for (Timed timed : events) {
            long operation;
            switch (timed.event()) {
                case RequestSent request when request.client() == client -> operation = request.operation();
                case ClientEvent.OperationBegun it when it.client() == client -> operation = it.operation();
                case ClientEvent.OperationLeftOut left when left.client() == client -> operation = left.operation();
                default -> {
                    continue;
                }
            }
            if (operation < 0) {
                sessionAskedAt = sessionAskedAt < 0 ? timed.atNanos() : sessionAskedAt;
            } else {
                begun.putIfAbsent(operation, sessionAskedAt < 0 ? timed.atNanos() : sessionAskedAt);
                sessionAskedAt = -1;
            }
        }
        if (sessionAskedAt >= 0) {
            begun.put(begun.isEmpty() ? 0 : begun.lastKey() + 1, sessionAskedAt);
        }
        return begun;
    }
}
