package dev.seaworthy.sim.client;

import dev.seaworthy.kv.DeleteRange;
import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.KvCommand;
import dev.seaworthy.kv.KvReply;
import dev.seaworthy.kv.KvReply.Reason;
import dev.seaworthy.kv.KvReply.Refusal;
import dev.seaworthy.kv.LeaseCommand;
import dev.seaworthy.kv.Put;
import dev.seaworthy.kv.UserCommand;
import dev.seaworthy.sim.kernel.Concern;
import dev.seaworthy.sim.kernel.Draws;
import dev.seaworthy.sim.scenario.WorkloadSpec;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * The operations of one client that are about leases, or about the lock that is built on them. Each client has one
 * lease, named by its number, which it mostly keeps to itself. Not thread safe.
 */
final class LeaseScript {
    private static final int TURN = 0;
    private static final int SHAPE = 1;
    private static final int SHAPES = 1 << 20;
    private static final int KINDS = 16;
    private static final int KEYS = 3;
    private static final int TTL_SECONDS_MAX = 2;

    private final int client;
    private final WorkloadSpec spec;
    private final Draws draws;
    private final LockScript lock;
    /** Whether the store is known to refuse everything about leases, as it does until they are enabled. */
    private boolean refused;

    LeaseScript(int client, WorkloadSpec spec, Draws draws) {
        this.client = client;
        this.spec = spec;
        this.draws = draws;
        lock = new LockScript(client, spec, draws);
    }

    /** Whether the operation with this number is about leases. */
    boolean isTurn(long number) {
        return lock.isTurn(number)
                || spec.hasLeases() && draws.chance(spec.leasePpm(), Concern.LEASE, client, number, TURN);
    }

    SpecialOperation operation(long number) {
        KvCommand command =
                refused ? new LeaseCommand.Enable() : lock.isTurn(number) ? lock.command(number) : command(number);
        boolean ofMembers = command instanceof LeaseCommand.Enable || command instanceof LeaseCommand.Renew;
        return new SpecialOperation(
                client, number, spec.hasUsers() && !ofMembers ? new UserCommand(AuthScript.ROOT, command) : command);
    }

    void answered(long number, KvReply answer) {
        if (lock.isTurn(number)) {
            lock.answered(answer);
        }
        refused = answer instanceof Refusal refusal && refusal.reason() == Reason.MALFORMED;
    }

    private KvCommand command(long number) {
        long shape = draws.below(SHAPES, Concern.LEASE, client, number, SHAPE);
        long rest = shape / KINDS;
        long other = 1 + rest % spec.clients();
        byte[] key = bytes("l" + rest / spec.clients() % KEYS);
        byte[] value = bytes("c" + client + "." + number);
        return switch ((int) (shape % KINDS)) {
            case 0, 1 -> new LeaseCommand.Grant(client, 1 + rest % TTL_SECONDS_MAX);
            case 2, 3, 4 -> new Put(key, value, false, client, false);
            case 5 -> new Put(key, value, true, other, false);
            case 6 -> new Put(key, value, false, 0, true);
            case 7 -> new Put(key, null, false, client, false);
            case 8 -> new Put(key, value, true);
            case 9 -> new DeleteRange(KeyRange.single(key), true);
            case 10 -> new LeaseCommand.Revoke(other);
            case 11 -> new LeaseCommand.Expire();
            case 12 -> new LeaseCommand.Renew(List.of(other, (long) client));
            default -> new LeaseCommand.Renew(List.of((long) client));
        };
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
