package dev.seaworthy.engine.application;

import dev.seaworthy.engine.evaluation.EvaluationPorts;
import dev.seaworthy.engine.evaluation.Evaluator;
import dev.seaworthy.engine.evaluation.QueryQueue;
import dev.seaworthy.engine.host.ExtensionHost;
import dev.seaworthy.engine.host.ExternalState;
import dev.seaworthy.engine.host.ReadOutcome;

/** Has workers answer the queries of an evaluator in memory, so that a slow one does not stop its replica. */
final class InMemoryQueries implements ExternalState, QueryQueue.Source {
    /** Few, because endless ones keep their threads, which all groups of a host share. */
    private static final int RUNNING_MAX = 16;

    private final HostedApplication application;
    private final CommandPrefix prefix;
    private final EvaluationPorts ports;
    private ExtensionHost host;
    private QueryQueue queries;

    InMemoryQueries(HostedApplication application, CommandPrefix prefix, EvaluationPorts ports) {
        this.application = application;
        this.prefix = prefix;
        this.ports = ports;
    }

    @Override
    public void start(ExtensionHost started) {
        host = started;
        // Its server bounds the queries that wait.
        queries = new QueryQueue(host, this, ports, Integer.MAX_VALUE, RUNNING_MAX);
    }

    @Override
    public boolean query(byte[] query, ReadOutcome.Listener listener) {
        // Commands run on the replica's thread, and a query beside one could make this replica differ.
        if (!prefix.matches(query) || hasCommands()) {
            return false;
        }
        queries.add(prefix.remove(query), listener);
        return true;
    }

    @Override
    public void afterRun() {
        queries.advance(!host.isLoading());
    }

    @Override
    public long nextDeadlineNanos() {
        return queries.nextDeadlineNanos();
    }

    @Override
    public void stop() {
        if (queries != null) {
            queries.failAll();
        }
    }

    @Override
    public Evaluator evaluator() {
        return application.evaluator();
    }

    @Override
    public boolean hasOutcomes() {
        return application.view().hasOutcomes();
    }
}
