package dev.seaworthy.bench.groups;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.locks.LockSupport;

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
    private int groups;
    private AtomicIntegerArray inFlight;
    private AtomicLongArray committed;
    private volatile int inFlightPerGroup;
    private volatile int valueBytes = PutState.VALUE_BYTES;
    private Thread scanner;

    /** Whether a group gets no more puts once one has been committed. */
    private volatile boolean once;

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
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            String[] words = line.split(" ", -1);
            System.out.println(ANSWER + agent.execute(words[0], words.length > 1 ? Integer.parseInt(words[1]) : 0));
        }
        Runtime.getRuntime().halt(0);
    }

    private String execute(String command, int number) throws Exception {
        return switch (command) {
            case "create" -> create(number);
            case "leaders" -> Integer.toString(leaders());
            case "load" -> load(number, false);
            case "once" -> load(1, true);
            case "value" -> setValueBytes(number);
            case "committed" -> committed();
            case "failures" -> failures.toString();
            case "heap" -> heap();
            default -> throw new IllegalArgumentException("unknown command: " + command);
        };
    }

    private String create(int count) throws Exception {
        groups = count;
        inFlight = new AtomicIntegerArray(count + 1);
        committed = new AtomicLongArray(count + 1);
        engine.createGroups(count);
        return "";
    }

    private int leaders() {
        int leaders = 0;
        for (int group = 1; group <= groups; group++) {
            leaders += engine.leads(group) ? 1 : 0;
        }
        return leaders;
    }

    private String committed() {
        StringJoiner counts = new StringJoiner(" ");
        for (int group = 1; group <= groups; group++) {
            counts.add(Long.toString(committed.get(group)));
        }
        return counts.toString();
    }

    private static String heap() {
        System.gc();
        return Long.toString(
                ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed());
    }

    private String load(int perGroup, boolean onlyOnce) {
        once = onlyOnce;
        inFlightPerGroup = perGroup;
        if (scanner == null) {
            scanner = new Thread(this::scan, "load");
            scanner.setDaemon(true);
            scanner.start();
        }
        return "";
    }

    private String setValueBytes(int bytes) {
        valueBytes = bytes;
        return "";
    }

    /** Each committed put starts the next one. This starts the first ones, and those after a failure. */
    private void scan() {
        while (true) {
            for (int group = 1; group <= groups; group++) {
                for (int missing = inFlightPerGroup - inFlight.get(group);
                        missing > 0 && engine.leads(group) && !(once && committed.get(group) > 0);
                        missing--) {
                    inFlight.incrementAndGet(group);
                    put(group);
                }
            }
            LockSupport.parkNanos(SCAN_NANOS);
        }
    }

    private void put(int group) {
        engine.put(group, PutState.command(numbers.incrementAndGet(), valueBytes), succeeded -> {
            if (succeeded) {
                committed.incrementAndGet(group);
            } else {
                failures.incrementAndGet();
            }
            if (succeeded && !once && inFlight.get(group) <= inFlightPerGroup) {
                put(group);
            } else {
                inFlight.decrementAndGet(group);
            }
        });
    }
}
