package dev.seaworthy.sim.bank;

import dev.seaworthy.client.StateMachineException.Kind;
import dev.seaworthy.client.Subscription;
import dev.seaworthy.sim.kernel.OutsideTheWorld;
import dev.seaworthy.sim.shard.ShardedApplication;
import dev.seaworthy.sim.testing.Turn;
import dev.seaworthy.typed.CallFailedException;
import dev.seaworthy.typed.ServiceClient;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/** What the customers of the {@link Bank} do, and expect. */
@OutsideTheWorld
public final class BankClients {
    /** The scripts whose calls keep to one key each. */
    public static final List<ShardedApplication.Script<Bank.Next>> ORDERLY = List.of(
            BankClients::pay,
            BankClients::pay,
            BankClients::pay,
            BankClients::hold,
            BankClients::watch,
            BankClients::fail);

    /** The last one never gets an account. */
    private static final List<String> NAMES = List.of("ann", "bob", "cem", "dev", "eva", "fay", "gus");

    private static final List<Long> HOLD_MILLIS = List.of(50L, 700L, 3_000L);
    private static final long LONG_HOLD_MILLIS = 30_000;
    private static final int ATTEMPTS_MAX = 5;
    private static final Duration PAUSE = Duration.ofMillis(300);

    private BankClients() {}

    private static String fundedAccount(Bank bank, Turn turn) {
        String account = turn.oneOf(NAMES.subList(0, NAMES.size() - 1));
        bank.deposit(account, 100);
        return account;
    }

    private static <T> T retrying(Turn turn, Supplier<T> call) {
        for (int attempt = 1; ; attempt++) {
            try {
                return call.get();
            } catch (CallFailedException e) {
                if (e.kind() == Kind.REFUSED || attempt == ATTEMPTS_MAX) {
                    throw e;
                }
                turn.sleep(PAUSE);
            }
        }
    }

    private static void require(boolean condition, String promise) {
        if (!condition) {
            throw new AssertionError(promise + " does not hold");
        }
    }

    /** An acknowledged order exists once, however often it was sent. */
    static void pay(ServiceClient<? extends Bank> client, Turn turn) {
        String account = fundedAccount(client.blocking(), turn);
        for (long left = 1 + turn.below(4); left > 0; left--) {
            String reference = turn.unique() + "." + left;
            String payee = turn.oneOf(NAMES);
            long amount = 1 + turn.below(20);
            Bank once = client.withIdempotencyKey(reference).blocking();
            long id = retrying(turn, () -> once.pay(account, reference, payee, amount));
            if (turn.chance(30)) {
                require(once.pay(account, reference, payee, amount) == id, "a repetition gets the first answer");
                List<Long> found =
                        (turn.chance(50) ? client.nearest() : client).blocking().orders(account, reference);
                require(found.equals(List.of(id)), "an acknowledged order exists once");
            }
        }
    }

    static void hold(ServiceClient<? extends Bank> client, Turn turn) {
        Bank bank = client.blocking();
        long millis = turn.chance(5) ? LONG_HOLD_MILLIS : turn.oneOf(HOLD_MILLIS);
        var _ = bank.hold(1 + turn.below(20), fundedAccount(bank, turn), millis);
    }

    /** A subscriber gets the event of an order once. */
    static void watch(ServiceClient<? extends Bank> client, Turn turn) {
        String account = fundedAccount(client.blocking(), turn);
        // On real hosts, the listener has another thread.
        List<Long> events = new CopyOnWriteArrayList<>();
        try (Subscription subscription = client.forKey(account).subscribe(Bank.ORDERED, events::add)) {
            subscription.started().join();
            long id = client.blocking().pay(account, "watched " + turn.unique(), turn.oneOf(NAMES), 1);
            while (!events.contains(id) && !subscription.end().isDone()) {
                turn.sleep(PAUSE);
            }
            require(events.indexOf(id) == events.lastIndexOf(id), "an event comes once");
        }
    }

    /** The bank must refuse these calls where they would break its books. */
    static void misuse(ServiceClient<? extends Bank> client, Turn turn) {
        Bank bank = client.blocking();
        String account = fundedAccount(bank, turn);
        switch ((int) turn.below(3)) {
            case 0 -> bank.payDirectly(account, turn.oneOf(NAMES.subList(0, NAMES.size() - 1)), 1);
            case 1 -> bank.rename(account, "the boss");
            default -> client.inEachGroup().getFirst().blocking().hold(1, account, 50);
        }
    }

    static void fail(ServiceClient<? extends Bank> client, Turn turn) {
        client.blocking().fail(fundedAccount(client.blocking(), turn));
        throw new AssertionError("a call with a bug has succeeded");
    }
}
