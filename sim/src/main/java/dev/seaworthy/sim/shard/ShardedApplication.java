package dev.seaworthy.sim.shard;

import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.sim.testing.Turn;
import dev.seaworthy.typed.Service;
import dev.seaworthy.typed.ServiceClient;
import dev.seaworthy.typed.runtime.MemoryMachine;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jetbrains.annotations.ApiStatus;

/**
 * What a {@link ShardRun} runs and checks. Internal: not part of the supported API.
 *
 * @param unwrap finds the service's own state machine in one of the subject
 * @param callers the names of the clients, in turn; none if they are anonymous
 * @param handlers by outbox. One without a handler only records its messages
 * @param mustRegroup whether every backup must allow another number of groups, and show its own by its keys
 */
@ApiStatus.Internal
public record ShardedApplication<S>(
        Service<S> service,
        Function<StateMachine, MemoryMachine> unwrap,
        List<Script<S>> scripts,
        List<String> callers,
        Map<String, Handler<S>> handlers,
        List<Condition> conditions,
        boolean mustRegroup) {
    public interface Script<S> {
        void run(ServiceClient<S> client, Turn turn) throws Exception;
    }

    public interface Handler<S> {
        void deliver(ServiceClient<S> client, UUID id, Object message) throws Exception;
    }

    /** When a condition must hold. */
    public enum Kind {
        /** After every command, and in every backup. */
        ALWAYS,
        /** At the end of every run. */
        EVENTUALLY,
        /** Never. It only records what it has seen after each command. */
        OBSERVED
    }

    public record Condition(Kind kind, String name, Predicate<AllGroups> holds) {}
}
