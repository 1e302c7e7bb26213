package dev.seaworthy.service;

import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Schedules tasks that go on after an exception. The executor alone would end them, silently and for good. */
final class PeriodicTask {
    private static final Logger LOG = LoggerFactory.getLogger(PeriodicTask.class);

    private PeriodicTask() {}

    /**
     * Runs a task at intervals until the timer is shut down.
     *
     * @param name names the task in the log
     */
    static void schedule(ScheduledExecutorService timer, String name, Duration interval, Runnable task) {
        Runnable guarded = () -> {
            try {
                task.run();
            } catch (RuntimeException | Error e) {
                LOG.warn("{} failed, and will run again: {}", name, e.toString());
            }
        };
        ScheduledFuture<?> unused =
                timer.scheduleWithFixedDelay(guarded, interval.toNanos(), interval.toNanos(), TimeUnit.NANOSECONDS);
    }
}
