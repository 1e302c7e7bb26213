package dev.seaworthy.sim.client;

import dev.seaworthy.kv.KvReply;
import dev.seaworthy.kv.codec.KvCodec;
import dev.seaworthy.sim.kernel.KeyedRandom;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.scenario.WorkloadSpec;

/**
 * The operations of one client of the key-value store. Every choice is a draw keyed by client and operation; a cas
 * expects what the client has seen, or sometimes a guess. Not thread safe.
 */
final class StoreScript implements Script {
    /** How many times each client reads every key after the heal. */
    static final int FINAL_ROUNDS = 2;

    /** How many operations concern the whole store, in parts per million. */
    static final int ABOUT_ALL_PPM = 120_000;

    private static final int WRITES = 3;
    private static final int KIND = 0;
    private static final int WRITE = 1;
    private static final int KEY = 2;
    private static final int GUESS = 7;
    private static final int GUESSED_CLIENT = 8;
    private static final int GUESSED_OPERATION = 9;
    private static final int LOCAL = 11;
    private static final int ABOUT_ALL = 14;
    private static final int SHAPE = 15;

    private static final int SHAPES = 1 << 20;
    private static final int TRANSACTION_KEYS = 3;
    private static final int REVISIONS_BACK = 8;

    /** How often a cas expects something the client has not seen. */
    private static final int GUESS_PPM = 200_000;

    private static final int GUESSED_OPERATIONS_BACK = 4;

    private final int client;
    private final WorkloadSpec spec;
    private final int aboutAllPpm;
    private final KeyedRandom draws;

    private final AuthScript users;

    /** Per key, the last value known to the client; null for absent. */
    private final String[] seen;

    /** The newest revision known to the client. */
    private long seenRevision = 1;

    /** @param aboutAllPpm how many operations concern the whole store, in parts per million */
    StoreScript(int client, WorkloadSpec spec, int aboutAllPpm, KeyedRandom draws) {
        this.client = client;
        this.spec = spec;
        this.aboutAllPpm = aboutAllPpm;
        this.draws = draws;

        users = new AuthScript(client, spec, draws);
        seen = new String[spec.keys()];
    }

    @Override
    public ClientOperation operation(long number) {

        if (number < operations() && users.isTurn(number)) {
            return users.operation(number);
        }
        return ofUsual(number).by(spec.hasUsers() ? AuthScript.ROOT : null);
    }

    private StoreOperation ofUsual(long number) {
        if (number < operations() && draws.chance(aboutAllPpm, RandomStream.WORKLOAD, client, number, ABOUT_ALL)) {
            return aboutAll(number);
        }
        int key = keyOf(number);
        StoreOperationKind kind = kind(number);
        String value = kind == StoreOperationKind.PUT || kind == StoreOperationKind.CAS ? value(client, number) : null;
        String expected = kind == StoreOperationKind.CAS ? expected(number, seen[key]) : null;
        return new StoreOperation(client, number, kind, "k" + key, value, expected, 0, null);
    }

    @Override
    public Object decodeAnswer(ClientOperation operation, byte[] result) {
        KvReply answer = KvCodec.decodeReply(result);
        if (operation instanceof SpecialOperation special) {
            users.answered(special, answer);
            return answer;
        }
        StoreOperation asked = (StoreOperation) operation;
        if (answer instanceof KvReply.Refusal refusal && refusal.reason() == KvReply.Reason.MALFORMED) {
            throw new IllegalArgumentException("the store did not understand it");
        }
        seenRevision = Math.max(seenRevision, answer.revision());
        if (asked.isRecorded() && !asked.isAboutAll()) {
            seen[keyOf(asked.number())] = heldAfter(asked, answer);
        }
        return answer;
    }

    private static String heldAfter(StoreOperation asked, KvReply answer) {
        String held = KeyReplies.previousValue(asked, answer);
        return switch (asked.kind()) {
            case GET, LOCAL_GET -> held;
            case PUT -> asked.value();
            case DELETE -> null;
            case CAS -> KeyReplies.succeeded(answer) ? asked.value() : held;
            case RANGE, TRANSACTION, COMPACT -> throw new IllegalStateException(asked + " is not about one key");
        };
    }

    private long operations() {
        return spec.operationsPerClient();
    }

    private int keyOf(long number) {
        return number < operations()
                ? (int) draw(spec.keys(), number, KEY)
                : (int) ((number - operations()) % spec.keys());
    }

    /**
     * A range, at the current revision or near the newest one known to the client, a transaction, or, more rarely, a
     * compaction.
     */
    private StoreOperation aboutAll(long number) {
        long shape = draw(SHAPES, number, SHAPE);
        int kind = (int) (shape % 8);
        long near = Math.max(1, seenRevision + 1 - shape / 8 % REVISIONS_BACK);
        long rest = shape / 8 / REVISIONS_BACK;
        if (kind < 4) {
            String first = rest % 3 == 0 ? "k1" : "k0";
            long revision = kind == 0 ? 0 : near;
            return new StoreOperation(client, number, StoreOperationKind.RANGE, first, null, null, revision, null);
        }
        if (kind == 4) {
            return new StoreOperation(client, number, StoreOperationKind.COMPACT, null, null, null, near, null);
        }
        String key = "t" + rest % TRANSACTION_KEYS;
        String value = value(client, number);
        return new StoreOperation(client, number, StoreOperationKind.TRANSACTION, key, value, null, near, null);
    }

    private StoreOperationKind kind(long number) {
        if (number >= operations()) {
            return StoreOperationKind.GET;
        }
        if (draws.chance(spec.getPpm(), RandomStream.WORKLOAD, client, number, KIND)) {
            boolean local = draws.chance(spec.localPpm(), RandomStream.WORKLOAD, client, number, LOCAL);
            return local ? StoreOperationKind.LOCAL_GET : StoreOperationKind.GET;
        }
        return switch ((int) draw(WRITES, number, WRITE)) {
            case 0 -> StoreOperationKind.PUT;
            case 1 -> StoreOperationKind.DELETE;
            default -> StoreOperationKind.CAS;
        };
    }

    private String expected(long number, String lastSeen) {
        if (!draws.chance(GUESS_PPM, RandomStream.WORKLOAD, client, number, GUESS)) {
            return lastSeen;
        }
        int other = (int) draw(spec.clients() + 1L, number, GUESSED_CLIENT);
        long back = draw(GUESSED_OPERATIONS_BACK, number, GUESSED_OPERATION);
        return other == 0 ? null : value(other, Math.max(0, number - back));
    }

    private static String value(int client, long number) {
        return "c" + client + "." + number;
    }

    private long draw(long bound, long number, int aspect) {
        return draws.below(bound, RandomStream.WORKLOAD, client, number, aspect);
    }
}
