package dev.seaworthy.sim.shard;

import dev.seaworthy.sim.kernel.OutsideTheWorld;
import dev.seaworthy.sim.world.World;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A future for which a {@link ClientTask} waits in simulated time. So are those that depend on it. */
@OutsideTheWorld
final class SimFuture<T> extends CompletableFuture<T> {
    private final World world;

    SimFuture(World world) {
        this.world = world;
    }

    @Override
    public <U> CompletableFuture<U> newIncompleteFuture() {
        return new SimFuture<>(world);
    }

    @Override
    public Executor defaultExecutor() {
        return task -> world.after(0, task);
    }

    private void await(CompletableFuture<?> end) {
        if (!end.isDone()) {
            ClientTask.current().await(wake -> {
                var _ = end.whenComplete((_, _) -> world.after(0, wake));
            });
        }
    }

    @Override
    public T join() {
        await(this);
        return super.join();
    }

    @Override
    public T get() throws InterruptedException, ExecutionException {
        await(this);
        return super.get();
    }

    @Override
    public T get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
        CompletableFuture<Object> end = handle((_, _) -> this);
        world.after(unit.toNanos(timeout), () -> end.complete(this));
        await(end);
        return super.get(0, unit);
    }
}
