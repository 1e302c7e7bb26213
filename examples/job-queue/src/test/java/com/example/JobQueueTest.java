package com.example;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.seaworthy.checker.Model;
import dev.seaworthy.checker.Operation;
import dev.seaworthy.junit.SimulationTest;
import dev.seaworthy.junit.Trial;
import dev.seaworthy.sim.testing.Call;
import dev.seaworthy.sim.testing.Simulation;
import dev.seaworthy.sim.testing.Turn;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JobQueueTest {
    private record Job(String status, int attempt) {}

    private record Delivery(int id, int attempt) {}

    /** The job with id n is at position n - 1. */
    private record Queue(List<Job> jobs, int readyWorkers) {}

    @SimulationTest(seeds = 20)
    void jobsAreNeitherLostNorCompletedTwice(Trial trial) {
        trial.run(Simulation.ofDurable(JobQueue::new, queue -> ((JobQueue) queue).dump())
                .workload(JobQueueTest::next)
                .timers(id -> Call.timer("timeout").with(Long.valueOf(id)))
                .model(new QueueModel())
                .clients(3, 25));
    }

    @Test
    void checkpointWithADamagedPageFailsItsVerification(@TempDir Path state, @TempDir Path copy) throws Exception {
        JobQueue queue = new JobQueue(state);
        queue.checkpoint(copy).write();
        queue.verifyCheckpoint(copy);
        byte[] pages = Files.readAllBytes(copy.resolve("jobs.db"));
        Arrays.fill(pages, pages.length - 4096, pages.length, (byte) 0);
        Files.write(copy.resolve("jobs.db"), pages);
        assertThrows(SQLException.class, () -> queue.verifyCheckpoint(copy));
        queue.close();
    }

    /** The workload: each client is a producer, and a worker that forgets some of its jobs. */
    private static Call next(Turn turn) {
        String worker = "w" + turn.client();
        List<byte[]> pushed = turn.events(worker);
        Call call;
        if (!pushed.isEmpty() && turn.chance(70)) {
            String[] job = new String(pushed.get(0), UTF_8).split(" ", 3);
            call = command("ack", job[0] + " " + job[1])
                    .with(new Delivery(Integer.parseInt(job[0]), Integer.parseInt(job[1])));
        } else if (turn.chance(25)) {
            long id = 1 + turn.below(10);
            call = Call.query("status", Long.toString(id).getBytes(UTF_8)).with(id);
        } else {
            call = turn.chance(40) ? command("add", turn.below(1000) + " paint") : command("ready", worker);
        }
        return call.answering(answer -> new String(answer, UTF_8));
    }

    private static Call command(String name, String arguments) {
        return Call.command(name, (name + " " + arguments).getBytes(UTF_8));
    }

    /** The model: the same queue in a list. */
    private static final class QueueModel implements Model<Queue> {
        @Override
        public String name() {
            return "job queue";
        }

        @Override
        public Queue initial() {
            return new Queue(List.of(), 0);
        }

        @Override
        public Queue step(Queue queue, Operation operation) {
            List<Job> jobs = new ArrayList<>(queue.jobs());
            int workers = queue.readyWorkers();
            Object expected = "ok";
            switch (operation.function()) {
                case "add" -> {
                    jobs.add(new Job("waiting", 0));
                    expected = jobs.size();
                }
                case "ready" -> workers++;
                case "ack" -> expected = end(jobs, (Delivery) operation.input(), "gone");
                case "timeout" -> {
                    int id = ((Long) operation.input()).intValue();
                    if (!end(jobs, new Delivery(id, job(jobs, id).attempt()), "waiting")) {
                        return null;
                    }
                }
                default -> expected = job(jobs, ((Long) operation.input()).intValue()).status();
            }
            boolean allowed = operation.output() == null || operation.output().equals(expected.toString());
            return allowed ? dispatch(jobs, workers) : null;
        }

        private static Job job(List<Job> jobs, int id) {
            return id <= jobs.size() ? jobs.get(id - 1) : new Job("gone", 0);
        }

        /** Ends a delivery if it is the current one. */
        private static boolean end(List<Job> jobs, Delivery delivery, String status) {
            boolean isCurrent = job(jobs, delivery.id()).equals(new Job("running", delivery.attempt()));
            if (isCurrent) {
                jobs.set(delivery.id() - 1, new Job(status, delivery.attempt()));
            }
            return isCurrent;
        }

        private static Queue dispatch(List<Job> jobs, int readyWorkers) {
            int left = readyWorkers;
            for (int i = 0; i < jobs.size() && left > 0; i++) {
                if (jobs.get(i).status().equals("waiting")) {
                    jobs.set(i, new Job("running", jobs.get(i).attempt() + 1));
                    left--;
                }
            }
            return new Queue(jobs, left);
        }

        @Override
        public boolean isReadOnly(Operation operation) {
            return operation.function().equals("status");
        }
    }
}
