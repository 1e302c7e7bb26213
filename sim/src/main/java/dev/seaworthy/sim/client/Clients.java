package dev.seaworthy.sim.client;

import dev.seaworthy.sim.kernel.KeyedRandom;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.scenario.WorkloadSpec;
import java.util.ArrayList;
import java.util.List;

/** All clients of a run, numbered from 1. Not thread safe. */
public final class Clients {
    /** In the order of their numbers, which begin at 1. */
    private final List<SimClient> clients = new ArrayList<>();

    private final List<Script> scripts = new ArrayList<>();

    /** Creates the clients of a scenario, which {@link #start} starts. */
    public Clients(Scenario scenario, Subject subject, KeyedRandom draws, ClientWorld world, HistoryRecorder history) {
        WorkloadSpec spec = scenario.workload();
        ClientTiming timing =
                new ClientTiming(spec, scenario.nodes(), subject.closingOperations(spec), draws, scenario.operations());
        for (int number = 1; number <= spec.clients(); number++) {
            Script script = subject.script(number, spec, draws);
            scripts.add(script);
            SimClient client = subject.usesClientLibrary() && scenario.sessions() != null
                    ? new LibraryClient(number, timing, script, scenario, world, history)
                    : new Client(
                            number, timing, script, scenario.healNanos(), world, history, scenario.sessions() != null);
            clients.add(client);
        }
    }

    /** Starts every client. */
    public void start(long now) {
        clients.forEach(client -> client.start(now));
    }

    /** Passes an event of the state machine to every client's script. */
    public void onEvent(String topic, byte[] payload) {
        scripts.forEach(script -> script.onEvent(topic, payload));
    }

    public SimClient client(int number) {
        return clients.get(number - 1);
    }

    public int size() {
        return clients.size();
    }

    /** Whether every client has completed all its operations. */
    public boolean areDone() {
        return clients.stream().allMatch(SimClient::isDone);
    }
}
