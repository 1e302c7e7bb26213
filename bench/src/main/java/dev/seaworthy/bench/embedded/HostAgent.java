package dev.seaworthy.bench.embedded;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * Executes the benchmark's commands in a host process, one per line of standard input, and answers each with a line
 * that begins with {@value #ANSWER}. The process ends with its input.
 */
public final class HostAgent {
    static final String ANSWER = "answer ";

    private static final long SCAN_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private final GroupEngine engine;
    private final AtomicLong numbers = new AtomicLong();
    private final AtomicLong failures = new AtomicLong();
    private final AtomicLong committed = new AtomicLong();
    private final AtomicInteger inFlight = new AtomicInteger();
    private volatile int inFlightWanted;
    private volatile int valueBytes = PutState.VALUE_BYTES;
    private volatile boolean sendsQueries;

    private HostAgent(GroupEngine engine) {
        this.engine = engine;
    }

    /** Serves commands, and ends the process. */
    public static void serve(GroupEngine engine) throws Exception {
        // The engine's threads would keep the process alive, and the benchmark waiting.
        Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {
            failure.printStackTrace(System.err);
            Runtime.getRuntime().halt(1);
        });
        HostAgent agent = new HostAgent(engine);
        new Thread(agent::scan, "load").start();
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            String[] words = line.split(" ", -1);
            System.out.println(ANSWER + agent.execute(words[0], words.length > 1 ? Integer.parseInt(words[1]) : 0));
        }
        Runtime.getRuntime().halt(0);
    }

    private long execute(String command, int number) {
        return switch (command) {
            case "leaders" -> engine.leads() ? 1 : 0;
            case "load" -> {
                inFlightWanted = number;
                yield number;
            }
            case "value" -> {
                valueBytes = number;
                yield number;
            }
            case "queries" -> {
                sendsQueries = number != 0;
                yield number;
            }
            case "committed" -> committed.get();
            case "failures" -> failures.get();
            default -> throw new IllegalArgumentException("unknown command: " + command);
        };
    }

    /** Each successful call starts the next one. This starts the first ones, and those after a failure. */
    private void scan() {
        while (true) {
            for (int missing = inFlightWanted - inFlight.get(); missing > 0 && engine.leads(); missing--) {
                inFlight.incrementAndGet();
                call();
            }
            LockSupport.parkNanos(SCAN_NANOS);
        }
    }

    private void call() {
        Consumer<Boolean> done = succeeded -> {
            if (succeeded) {
                committed.incrementAndGet();
            } else {
                failures.incrementAndGet();
            }
            if (succeeded && inFlight.get() <= inFlightWanted) {
                call();
            } else {
                inFlight.decrementAndGet();
            }
        };
        if (sendsQueries) {
            engine.query(done);
        } else {
            engine.put(PutState.command(numbers.incrementAndGet(), valueBytes), done);
        }
    }
}
