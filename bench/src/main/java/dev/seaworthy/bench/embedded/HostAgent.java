package dev.seaworthy.bench.embedded;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Executes the benchmark's commands in a host process, one per line of standard input, and answers each with a line
 * that begins with {@value #ANSWER}. The process ends with its input.
 */
public final class HostAgent {
    static final String ANSWER = "answer ";

    private static final long SCAN_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private final GroupEngine engine;
    private final AtomicLong numbers = new AtomicLong();
    private final AtomicLong failures = new AtomicLong();
    private final AtomicLong committed = new AtomicLong();
    private final int groups = GroupSettings.ofThisProcess().groups();
    private final AtomicIntegerArray inFlight = new AtomicIntegerArray(groups + 1);

    /** Is 1 for each group in which a call has succeeded since the command {@code served}. */
    private final AtomicIntegerArray served = new AtomicIntegerArray(groups + 1);

    private final Thread scanner = new Thread(this::scan, "load");

    /** For each group. */
    private volatile int inFlightWanted;

    private volatile int valueBytes = PutState.VALUE_BYTES;
    private volatile boolean sendsQueries;

    private HostAgent(GroupEngine engine) {
        this.engine = engine;
    }

    /** Starts the engine, serves commands, and ends the process. */
    public static void serve(Callable<GroupEngine> start) throws Exception {
        // The engine's threads would keep the process alive, and the benchmark waiting.
        Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {
            failure.printStackTrace(System.err);
            Runtime.getRuntime().halt(1);
        });
        HostAgent agent = new HostAgent(start.call());
        agent.scanner.start();
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            String[] words = line.split(" ", -1);
            System.out.println(ANSWER + agent.execute(words[0], words.length > 1 ? Integer.parseInt(words[1]) : 0));
        }
        Runtime.getRuntime().halt(0);
    }

    private long execute(String command, int number) {
        return switch (command) {
            case "leaders" ->
                IntStream.rangeClosed(1, groups).filter(engine::leads).count();
            case "served" ->
                IntStream.rangeClosed(1, groups)
                        .map(group -> served.getAndSet(group, 0))
                        .sum();
            case "collect" -> {
                System.gc();
                yield ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
            }
            case "load" -> {
                inFlightWanted = number;
                LockSupport.unpark(scanner);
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
            for (int group = 1; group <= groups; group++) {
                for (int missing = inFlightWanted - inFlight.get(group);
                        missing > 0 && engine.leads(group);
                        missing--) {
                    inFlight.incrementAndGet(group);
                    call(group);
                }
            }
            // Without a load, this thread must not add to the processor time of idle groups.
            LockSupport.parkNanos(inFlightWanted == 0 ? Long.MAX_VALUE : SCAN_NANOS);
        }
    }

    private void call(int group) {
        Consumer<Boolean> done = succeeded -> {
            if (succeeded) {
                committed.incrementAndGet();
                served.lazySet(group, 1);
            } else {
                failures.incrementAndGet();
            }
            if (succeeded && inFlight.get(group) <= inFlightWanted) {
                call(group);
            } else {
                inFlight.decrementAndGet(group);
            }
        };
        if (sendsQueries) {
            engine.query(group, done);
        } else {
            engine.put(group, PutState.command(numbers.incrementAndGet(), valueBytes), done);
        }
    }
}
