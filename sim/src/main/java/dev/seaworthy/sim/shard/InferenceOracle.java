package dev.seaworthy.sim.shard;

import dev.seaworthy.client.InProcessClient;
import dev.seaworthy.client.KeyRouter;
import dev.seaworthy.client.StateMachineHandle;
import dev.seaworthy.client.Subscription;
import dev.seaworthy.retry.RefusalCause;
import dev.seaworthy.retry.RequestOutcome;
import dev.seaworthy.sim.kernel.OutsideTheWorld;
import dev.seaworthy.sim.world.World;
import dev.seaworthy.typed.CallFailedException;
import dev.seaworthy.typed.runtime.Definition;
import dev.seaworthy.typed.runtime.MemoryMachine;
import dev.seaworthy.typed.runtime.ServiceStates;
import dev.seaworthy.typed.runtime.ShardedCaller;
import dev.seaworthy.typed.store.State;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;

/**
 * Offers clients the groups of a backup as release 0.6.0 has stored them, without their number. A client with the right
 * number must be served, and one whose router would miss a row must be refused. It needs an application whose tables
 * are all keyed like its calls.
 */
@OutsideTheWorld
record InferenceOracle(World world, Definition definition) {
    void check(List<State> states, int otherGroups) throws IOException {
        List<MemoryMachine> machines = new ArrayList<>();
        for (State state : states) {
            ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
            ServiceStates.withoutShard(state).writeTo(snapshot);
            machines.add(new MemoryMachine(definition));
            machines.getLast().restore(new ByteArrayInputStream(snapshot.toByteArray()));
        }
        String refusal = refusalOf(states.size(), machines);
        if (refusal != null) {
            world.report("Client", "RIGHT_NUMBER_REFUSED", "the data of ", states.size(), " groups: ", refusal);
        } else if (!new ServiceStates(definition, states).isRoutedBy(new KeyRouter(otherGroups))
                && refusalOf(otherGroups, machines) == null) {
            world.report(
                    "Client", "WRONG_NUMBER_SERVED", "the data of ", states.size(), " groups passes for ", otherGroups);
        }
    }

    /** Null if a client with this number is served. */
    private static String refusalOf(int groups, List<MemoryMachine> machines) {
        try {
            var _ = new ShardedCaller(
                            new KeyRouter(groups),
                            id -> new Queries(id <= machines.size() ? machines.get((int) id - 1) : null))
                    .check()
                    .join();
            return null;
        } catch (CompletionException e) {
            if (e.getCause() instanceof CallFailedException refused) {
                return refused.getMessage();
            }
            throw e;
        }
    }

    /** @param machine null for a group that does not exist */
    @OutsideTheWorld
    private record Queries(MemoryMachine machine) implements StateMachineHandle {
        @Override
        public CompletableFuture<byte[]> query(byte[] query) {
            return machine != null
                    ? CompletableFuture.completedFuture(machine.query(query))
                    : CompletableFuture.failedFuture(InProcessClient.exceptionOf(
                            new RequestOutcome.Refused(RefusalCause.NO_SUCH_GROUP, "the group does not exist")));
        }

        @Override
        public CompletableFuture<byte[]> queryNearest(byte[] query) {
            return query(query);
        }

        @Override
        public CompletableFuture<byte[]> execute(byte[] command) {
            return execute(command, 1);
        }

        @Override
        public CompletableFuture<byte[]> execute(byte[] command, int version) {
            throw new AssertionError("the check of a number of groups has sent a command");
        }

        @Override
        public Subscription subscribe(String topic, Consumer<Subscription.Event> listener) {
            return subscribe(topic, 0, listener);
        }

        @Override
        public Subscription subscribe(String topic, long fromSequence, Consumer<Subscription.Event> listener) {
            throw new AssertionError("the check of a number of groups has subscribed");
        }
    }
}
