package dev.seaworthy.engine.durable;

import dev.seaworthy.engine.host.ExtensionHost;
import java.util.ArrayDeque;
import java.util.function.BiPredicate;
import java.util.function.Consumer;

/** The jobs of one {@link StateWorkers.Lane}, which start in order. Used on the replica's thread. */
final class JobLane {
    /** Work for another thread. */
    interface Job<T> {
        T run() throws Exception;
    }

    /** A job without a result. */
    interface Task {
        void run() throws Exception;
    }

    private final ExtensionHost host;
    private final DurablePorts ports;
    private final StateWorkers.Lane lane;
    private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();
    private boolean running;
    private long startedNanos;
    private boolean failed;

    JobLane(ExtensionHost host, DurablePorts ports, StateWorkers.Lane lane) {
        this.host = host;
        this.ports = ports;
        this.lane = lane;
    }

    /** Submits a job whose failure halts the replica. No later job of this lane starts then. */
    <T> void call(String action, Job<T> job, Consumer<T> onResult) {
        submit(job, onResult, cause -> halt(action, cause));
    }

    /** The same, but {@code tolerated} is asked first whether it handles the failure. */
    <T> void call(String action, Job<T> job, Consumer<T> onResult, BiPredicate<String, Throwable> tolerated) {
        submit(job, onResult, cause -> {
            if (!tolerated.test(action, cause)) {
                halt(action, cause);
            }
        });
    }

    /** The same, but a lack of disk space is only reported. */
    <T> void callUnlessFull(String action, Job<T> job, Consumer<T> onResult, Runnable onNoSpace) {
        submit(job, onResult, cause -> {
            if (cause instanceof NoSpaceException) {
                ports.observer().onFailure(action, cause, false);
                onNoSpace.run();
            } else {
                halt(action, cause);
            }
        });
    }

    private void halt(String action, Throwable cause) {
        failed = true;
        ports.observer().onFailure(action, cause, true);
        host.replica().stateMachineFailed("the durable state machine failed while " + action + ": " + cause);
    }

    /** Like {@link #call}, without a result. */
    void run(String action, Task task, Runnable then) {
        call(
                action,
                () -> {
                    task.run();
                    return then;
                },
                Runnable::run);
    }

    /** Submits a job that may fail. */
    <T> void attempt(String action, Job<T> job, Consumer<T> onResult, Consumer<Throwable> onFailure) {
        submit(job, onResult, cause -> {
            ports.observer().onFailure(action, cause, false);
            onFailure.accept(cause);
        });
    }

    private <T> void submit(Job<T> job, Consumer<T> onResult, Consumer<Throwable> onFailure) {
        Runnable[] completion = new Runnable[1];
        Runnable work = () -> {
            try {
                T result = job.run();
                completion[0] = () -> onResult.accept(result);
            } catch (Exception | Error e) {
                completion[0] = () -> onFailure.accept(e);
            }
        };
        Runnable done = () -> {
            running = false;
            completion[0].run();
            startWaiting();
        };
        waiting.add(() -> ports.workers().submit(lane, work, () -> host.execute(done)));
        startWaiting();
    }

    private void startWaiting() {
        while (!failed && !waiting.isEmpty() && !running) {
            running = true;
            startedNanos = host.now();
            waiting.remove().run();
        }
    }

    boolean isRunning() {
        return running;
    }

    /** When the last job was started; {@link Long#MAX_VALUE} if none runs. */
    long runningSinceNanos() {
        return isRunning() ? startedNanos : Long.MAX_VALUE;
    }

    /** The number of jobs that wait or run. */
    int size() {
        return waiting.size() + (running ? 1 : 0);
    }
}
