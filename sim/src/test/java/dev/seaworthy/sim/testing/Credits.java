package dev.seaworthy.sim.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.seaworthy.checker.Model;
import dev.seaworthy.checker.Operation;
import dev.seaworthy.engine.machine.CommandContext;
import dev.seaworthy.engine.machine.CommandHandler;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;

/** Credits by user, which a timer resets. Version 2 can double them. Subclasses store them. */
abstract class Credits implements CommandHandler {
    /** A mistake to plant. */
    enum Bug {
        NONE,
        DATA_AUTOCOMMIT,
        DATA_THEN_RECORD,
        RECORD_THEN_DATA,
        SYNC_WITHOUT_FLUSH,
        LAZY_CHECKPOINT,
        CHECKPOINT_WITH_LAZY_DATA,
        CHECKPOINT_WITHOUT_RECORDS,
        CHECKPOINT_WITHOUT_A_KEY,
        LINKED_CHECKPOINT,
        CACHE_BY_PATH,
        FILE_OUTSIDE,
        CLOSE_COMMITS,
        APPLY_READS_COMMITTED,
        QUERY_READS_BATCH,
        ONLY_QUERY_READS_BATCH,
        QUERY_WRITES,
        QUERY_WRITES_TO_BATCH,
        COUNTER_IN_FIELD,
        UNGATED,
        RANDOM_TIMER,
        RANDOM_EVENT,
        SLOT_IN_A_BYTE,
        RECORD_OF_64_KIB,
        RECORD_OF_16_MIB,
        FIRST_RECORD_KEPT,
        TIMER_FORGOTTEN,
        TIMER_KEPT,
        EVENT_FORGOTTEN,
        LATE_TIMER_THROWS,
        VIEW_SHARES_STATE,
        VIEW_USED_UP,
        SNAPSHOT_WITHOUT_A_KEY,
        RESTORE_WITHOUT_A_KEY
    }

    private static final List<String> USERS = List.of("ann", "bob");
    private static final String PERIODIC = "tick";
    private static final String YEARLY = "year";

    final Bug bug;
    private final int version;

    /** Stands for a clock or a random number: it differs between instances. */
    private final int noise;

    private long commands;

    Credits(Bug bug, int version, int noise) {
        this.bug = bug;
        this.version = version;
        this.noise = noise;
    }

    abstract long get(String key);

    abstract void put(String key, long value) throws IOException;

    @Override
    public byte[] apply(CommandContext context, byte[] command) throws IOException {
        String[] words = text(command).split(" ", -1);
        String user = words[0];
        long credits = get(user) + (context.commandVersion() == 2 ? get(user) : Long.parseLong(words[1]));
        put(user, credits);
        commands = 1 + (bug == Bug.COUNTER_IN_FIELD ? commands : get("commands"));
        put("commands", commands);
        if (version == 2 && (bug == Bug.UNGATED || context.clusterVersion() == 2)) {
            put("last", context.index());
        }
        if (bug != Bug.TIMER_FORGOTTEN && (credits > 0 || bug == Bug.TIMER_KEPT)) {
            context.schedule(user, Duration.ofMillis(300).plusNanos(bug == Bug.RANDOM_TIMER ? noise : 0));
        }
        context.schedule(YEARLY, Duration.ofDays(365));
        context.schedule(PERIODIC, Duration.ofMillis(500));
        return bytes(credits);
    }

    @Override
    public void onTimer(CommandContext context, String timerId) throws IOException {
        if (timerId.equals(PERIODIC)) {
            context.schedule(PERIODIC, Duration.ofMillis(100));
        } else if (timerId.equals(YEARLY)) {
            put("years", bug == Bug.LATE_TIMER_THROWS ? Long.parseLong(timerId) : get("years") + 1);
        } else {
            put(timerId, 0);
            if (bug != Bug.EVENT_FORGOTTEN) {
                context.publish(bug == Bug.RANDOM_EVENT ? "reset" + noise : "reset", bytes(timerId));
            }
        }
    }

    @Override
    public int version() {
        return version;
    }

    static byte[] bytes(Object value) {
        return value.toString().getBytes(UTF_8);
    }

    static String text(byte[] bytes) {
        return new String(bytes, UTF_8);
    }

    /** Adds the workload and the model. */
    static Simulation checked(Simulation simulation) {
        return simulation
                .workload(Credits::next)
                .timers(Credits::timer)
                .closing(read("ann"), read("bob"))
                .model(new CreditModel())
                .clients(3, 40);
    }

    /** The same in many groups, with a model that also states the timers and events. */
    static GroupSimulation checked(GroupSimulation simulation) {
        return simulation
                .workload(Credits::next)
                .timers(Credits::timer)
                .closing(read("ann"), read("bob"))
                .model(new EffectsModel())
                .groupsAtMost(2);
    }

    private static Call timer(String timerId) {
        return USERS.contains(timerId) ? Call.timer("reset").on(timerId) : null;
    }

    static Call next(Turn turn) {
        String user = turn.oneOf(USERS);
        long amount = 1 + turn.below(9);
        Call command = turn.chance(15)
                ? Call.command("double", bytes(user)).inVersion(2)
                : Call.command("add", bytes(user + " " + amount)).with(amount);
        return turn.chance(35) ? read(user) : command.on(user).answering(Credits::number);
    }

    private static Call read(String user) {
        return Call.query("read", bytes(user)).on(user).answering(Credits::number);
    }

    private static Object number(byte[] answer) {
        return Long.valueOf(text(answer));
    }

    /** Also states the timers and events. */
    static final class EffectsModel extends CreditModel implements TimerModel<Long>, EventModel<Long> {
        @Override
        public Set<String> pendingTimers(Object user, Long credits) {
            return credits > 0 ? Set.of((String) user) : Set.of();
        }

        @Override
        public void publish(Long credits, Operation operation, BiConsumer<String, byte[]> events) {
            if (operation.function().equals("reset")) {
                events.accept("reset", bytes(operation.key()));
            }
        }
    }

    static class CreditModel implements Model<Long> {
        @Override
        public Long step(Long credits, Operation operation) {
            Long next = switch (operation.function()) {
                case "add" -> credits + (Long) operation.input();
                case "double" -> 2 * credits;
                case "reset" -> 0L;
                default -> credits;
            };
            return operation.output() == null || next.equals(operation.output()) ? next : null;
        }

        @Override
        public String name() {
            return "credits";
        }

        @Override
        public Long initial() {
            return 0L;
        }

        @Override
        public boolean isReadOnly(Operation operation) {
            return operation.function().equals("read");
        }

        @Override
        public Object partitionOf(Operation operation) {
            return operation.key();
        }
    }
}
