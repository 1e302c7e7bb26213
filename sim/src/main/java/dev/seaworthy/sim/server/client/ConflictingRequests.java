package dev.seaworthy.sim.server.client;

import dev.seaworthy.kv.AuthCommand;
import dev.seaworthy.kv.DeleteRange;
import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.Range;
import dev.seaworthy.kv.User;
import dev.seaworthy.server.api.AuthRequest;
import dev.seaworthy.server.api.KvRequest;
import dev.seaworthy.server.api.LeaseRequest;
import dev.seaworthy.server.api.LockRequest;
import dev.seaworthy.server.api.MaintenanceRequest;
import dev.seaworthy.server.api.MemberRequest;
import dev.seaworthy.server.api.Request;
import dev.seaworthy.sim.scenario.Trigger;
import dev.seaworthy.sim.scenario.TriggerEvent;
import dev.seaworthy.sim.server.oracle.Passwords;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Changes what an operation of several steps depends on, while it is under way. */
final class ConflictingRequests {
    private final Map<TriggerEvent, Request<?>> latest = new EnumMap<>(TriggerEvent.class);

    Optional<TriggerEvent> onRequest(Request<?> request) {
        Optional<TriggerEvent> event = Optional.ofNullable(eventOf(request));
        event.ifPresent(it -> latest.put(it, request));
        return event;
    }

    private static TriggerEvent eventOf(Request<?> request) {
        return switch (request) {
            case AuthRequest.Authenticate _ -> TriggerEvent.LOGIN_BEGUN;
            case LockRequest.Acquire _ -> TriggerEvent.LOCK_REQUESTED;
            case MaintenanceRequest.Capture _ -> TriggerEvent.BACKUP_BEGUN;
            case MemberRequest.Change _ -> TriggerEvent.MEMBER_CHANGE_BEGUN;
            default -> null;
        };
    }

    /** Without a trigger, the node is 0. */
    void send(OperatorSession session, Trigger trigger, int node) {
        Operation operation = session.operation();
        Request<?> target = trigger == null ? null : latest.get(trigger.event());
        if (target instanceof AuthRequest.Authenticate && session.world().server(node) != null) {
            // Hashing a password takes longer than a commit.
            session.world().server(node).holdWorkers(operation.units(1) / 5);
        }
        session.call(Math.max(1, node), operation.draws.oneOf(conflictsWith(target, operation)), operation::end);
    }

    private static List<Request<?>> conflictsWith(Request<?> target, Operation operation) {
        return switch (target) {
            case AuthRequest.Authenticate login ->
                List.of(
                        newPassword(login.user(), operation),
                        new AuthRequest.Change(new AuthCommand.DeleteUser(login.user())),
                        new AuthRequest.Change(new AuthCommand.Disable()));
            case LockRequest.Acquire acquire ->
                List.of(
                        new LeaseRequest.Revoke(Math.max(1, acquire.lease())),
                        new KvRequest.Write(new DeleteRange(KeyRange.prefix(acquire.name()), false)),
                        newPassword(User.ROOT, operation));
            case MemberRequest.Change _ -> List.of(target, newPassword(User.ROOT, operation));
            // These need the state that a backup holds, or that a snapshot replaces.
            case null, default ->
                List.of(
                        new MaintenanceRequest.Capture(),
                        new MaintenanceRequest.TakeSnapshot(),
                        new KvRequest.CompactAt(operation.store().revision()),
                        new LeaseRequest.KeepAlive(LeaseWorkload.anyLease(operation)),
                        KvRequest.Read.of(Range.of(KeyRange.all()), true));
        };
    }

    private static Request<?> newPassword(String user, Operation operation) {
        return new AuthRequest.ChangePassword(
                user, new AuthRequest.Password(Passwords.hash("p" + operation.number), true));
    }
}
