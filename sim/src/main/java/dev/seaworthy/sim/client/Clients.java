package dev.seaworthy.sim.client;

import dev.seaworthy.sim.kernel.KeyedRandom;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.scenario.WorkloadSpec;
import java.util.ArrayList;
import java.util.List;

/** All clients of a run, numbered from 1. Not thread safe. */
public final class Clients {
    private final SimClient[] clients;
    private final List<Script> scripts = new ArrayList<>();

    /** Creates the clients of a scenario, which {@link #start} starts. */
    public Clients(Scenario scenario, Subject subject, KeyedRandom draws, ClientWorld world, HistoryRecorder history) {
        WorkloadSpec spec = scenario.workload();
        ClientTiming timing =
                new ClientTiming(spec, scenario.nodes(), subject.closingOperations(spec), draws, scenario.operations());
        clients = new SimClient[spec.clients() + 1];
        for (int number = 1; number < clients.length; number++) {
            Script script = subject.script(number, spec, draws);
            scripts.add(script);
            clients[number] = subject.usesClientLibrary() && scenario.sessions() != null
                    ? new LibraryClient(number, timing, script, scenario, world, history)
                    : new Client(
                            number, timing, script, scenario.healNanos(), world, history, scenario.sessions() != null);
        }
    }

    /** Starts every client. */
    public void start(long now) {
        for (int number = 1; number < clients.length; number++) {
            clients[number].start(now);
        }
    }

    /** Passes an event of the state machine to every client's script. */
    public void onEvent(String topic, byte[] payload) {
        scripts.forEach(script -> script.onEvent(topic, payload));
    }

    public SimClient client(int number) {
        return clients[number];
    }

    public int size() {
        return clients.length - 1;
    }

    /** Whether every client has completed all its operations. */
    public boolean areDone() {
        for (int number = 1; number < clients.length; number++) {
            if (!clients[number].isDone()) {
                return false;
            }
        }
        return true;
    }
}
