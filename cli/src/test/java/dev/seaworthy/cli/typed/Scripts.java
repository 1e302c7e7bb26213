package dev.seaworthy.cli.typed;

import dev.seaworthy.typed.OnTimer;
import dev.seaworthy.typed.Query;
import dev.seaworthy.typed.Service;
import dev.seaworthy.typed.Table;
import dev.seaworthy.typed.Topic;
import dev.seaworthy.typed.Transaction;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** A service whose calls run the code of a test. Their argument is the name of that code. Thread-safe. */
final class Scripts {
    static final Table<Long, String> ROWS = Table.of("rows", Long.class, String.class);
    static final Topic<String> EVENTS = Topic.of("events", String.class);

    static class BusinessError extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    interface Calls {
        String run(String script) throws BusinessError;

        @Query
        String read(String script) throws BusinessError;

        @OnTimer
        void ring(String script);
    }

    interface Script {
        String run(Transaction tx) throws Exception;
    }

    private final class Rules implements Calls {
        private final Transaction tx;

        Rules(Transaction tx) {
            this.tx = tx;
        }

        @Override
        public String run(String script) {
            try {
                return scripts.get(script).run(tx);
            } catch (Exception e) {
                throw undeclared(e);
            }
        }

        @Override
        public String read(String script) {
            return run(script);
        }

        @Override
        public void ring(String script) {
            run(script);
        }
    }

    private final Map<String, Script> scripts = new ConcurrentHashMap<>();
    private final AtomicInteger names = new AtomicInteger();
    final Service<Calls> service = Service.of(Calls.class, Rules::new, ROWS, EVENTS);

    /** Returns its name. */
    String add(Script script) {
        String name = "script-" + names.incrementAndGet();
        replace(name, script);
        return name;
    }

    void replace(String name, Script script) {
        scripts.put(name, script);
    }

    static String append(Transaction tx, String row) {
        return tx.put(ROWS, tx.nextId("rows"), row);
    }

    /** The rows, each followed by a space. */
    static String rows(Transaction tx) {
        List<String> all = tx.scan(ROWS).values().map(it -> it + " ").toList();
        return String.join("", all);
    }

    static String schedule(Transaction tx, String timerId, Duration delay, String script) {
        tx.schedule(timerId, delay, Calls.class, it -> it.ring(script));
        return timerId;
    }

    /** Throws also a checked exception, as other languages can. */
    @SuppressWarnings("unchecked") // the cast is erased
    static <T extends Throwable> RuntimeException undeclared(Throwable thrown) throws T {
        throw (T) thrown;
    }
}
