package dev.seaworthy.torture;

import dev.seaworthy.checker.Keyword;
import dev.seaworthy.checker.record.NoEffectException;
import dev.seaworthy.checker.record.Recorder;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** One client of the traffic: sequential operations, with values that no other client writes. Single-threaded. */
final class TortureClient {
    private static final int PAUSE_MILLIS_MOST = 14;
    /** After a failure, so that a node that is not there does not fill the history. */
    private static final int REST_MILLIS = 40;

    private static final int GET_PERCENT = 25;
    private static final int PUT_PERCENT = 45;
    private static final int CAS_PERCENT = 20;
    private static final Keyword ACTUAL = new Keyword("actual");

    private final int number;
    private final Random random;
    private final ContendedKeys keys;
    private final Recorder recorder;
    private final FailoverTimes recovery;
    private final AtomicLong answered;
    private final StoreClient client;
    private int written;

    TortureClient(
            int number,
            StoreClient client,
            long seed,
            ContendedKeys keys,
            Recorder recorder,
            FailoverTimes recovery,
            AtomicLong answered) {
        this.number = number;
        this.keys = keys;
        this.recorder = recorder;
        this.recovery = recovery;
        this.answered = answered;
        random = new Random(seed * 1_000 + number);
        this.client = client;
    }

    /** Goes on until it is over. */
    void run(BooleanSupplier isOver) {
        try (client) {
            while (!isOver.getAsBoolean()) {
                boolean known = runOneOperation();
                int millis = random.nextInt(PAUSE_MILLIS_MOST + 1) + (known ? 0 : REST_MILLIS);
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(millis));
            }
        }
    }

    /** Reads each key that has been used, until it is answered or too late; returns whether all were answered. */
    boolean readAll(BooleanSupplier isTooLate) {
        try (client) {
            for (int slot = 0; slot < keys.slots(); slot++) {
                for (String key : keys.used(slot)) {
                    while (!read(slot, key)) {
                        if (isTooLate.getAsBoolean()) {
                            return false;
                        }
                    }
                }
            }
            return true;
        }
    }

    private boolean read(int slot, String key) {
        return recordCall("get", key, null, false, () -> get(slot, key));
    }

    /** Whether it was answered. */
    private boolean runOneOperation() {
        int slot = random.nextInt(keys.slots());
        String key = keys.currentKey(slot);
        int percent = KvTraffic.isReader(number) ? 0 : random.nextInt(100);
        if (percent < GET_PERCENT) {
            return read(slot, key);
        }
        if (percent < GET_PERCENT + PUT_PERCENT) {
            String value = nextValue();
            return recordCall("put", key, value, true, () -> put(slot, key, value));
        }
        if (percent < GET_PERCENT + PUT_PERCENT + CAS_PERCENT) {
            String expected = keys.lastSeen(slot, key);
            List<Object> pair = Arrays.asList(Keyword.absentIfNull(expected), nextValue());
            return recordCall("cas", key, pair, true, () -> compareAndSet(slot, key, pair));
        }
        return recordCall("delete", key, null, true, () -> delete(slot, key));
    }

    private String nextValue() {
        return number + "." + written++;
    }

    /**
     * Makes a call and records its outcome. An operation with an unknown outcome stays open indefinitely, except for
     * reads, which have no effect.
     */
    private boolean recordCall(String function, String key, Object input, boolean write, Callable<Object> call) {
        long from = System.nanoTime();
        try {
            Object _ = recorder.call(function, key, input, () -> {
                try {
                    return call.call();
                } catch (StoreClient.CallFailedException e) {
                    if (!write || !e.mayHaveEffect) {
                        throw new NoEffectException(e.getMessage());
                    }
                    throw e;
                }
            });
            if (write && keys.isInFirstGroup(key)) {
                recovery.onWrite(from, System.nanoTime());
            }
            answered.incrementAndGet();
            return true;
        } catch (NoEffectException | StoreClient.CallFailedException notDone) {
            return false;
        } catch (RuntimeException bug) {
            throw bug;
        } catch (Exception impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private Object get(int slot, String key) {
        String value = client.get(key);
        keys.recordValue(slot, key, value);
        return value;
    }

    private Object put(int slot, String key, String value) {
        client.put(key, value);
        keys.recordValue(slot, key, value);
        return null;
    }

    private Object delete(int slot, String key) {
        String previous = client.delete(key);
        keys.recordValue(slot, key, null);
        return Keyword.absentIfNull(previous);
    }

    private Object compareAndSet(int slot, String key, List<Object> pair) {
        String next = (String) pair.get(1);
        StoreClient.Swap swap =
                client.compareAndSet(key, pair.get(0) instanceof String expected ? expected : null, next);
        keys.recordValue(slot, key, swap.succeeded() ? next : swap.actual());
        return swap.succeeded() ? pair : Arrays.asList(ACTUAL, Keyword.absentIfNull(swap.actual()));
    }
}
