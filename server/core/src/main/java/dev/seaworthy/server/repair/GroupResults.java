package dev.seaworthy.server.repair;

import dev.seaworthy.storage.remedy.RefusalException;
import dev.seaworthy.storage.remedy.Remedy;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Reports what has happened to each group, so that one that fails does not hold up the others. */
final class GroupResults {
    private final Operator operator;

    /** Each of thousands of groups would then wait for the timeout. */
    private boolean hasLostAHost;

    /** Changes one group. */
    interface Change {
        void run() throws IOException;
    }

    GroupResults(Operator operator) {
        this.operator = operator;
    }

    void add(long groupId, String outcome, List<Long> hosts, String detail) {
        operator.onResult(
                new Operator.Result(groupId, outcome, hosts.stream().sorted().toList(), detail));
    }

    /** Reports a group that has not got its data. */
    void addFailure(long groupId, String outcome, String detail) {
        add(groupId, outcome, List.of(), detail);
    }

    /** @param isOneOfMany whether a failure is only reported */
    void attempt(long groupId, boolean isOneOfMany, RunningHosts hosts, Change change) throws IOException {
        if (hasLostAHost) {
            addFailure(groupId, "skipped", ", because a host has stopped answering");
            return;
        }
        try {
            change.run();
        } catch (IOException | HostCallException | RefusalException e) {
            if (!isOneOfMany) {
                throw e;
            }
            String message = String.valueOf(e.getMessage());
            operator.onWarning(
                    message.startsWith("group " + groupId + ": ") ? message : "group " + groupId + ": " + message);
            Optional<Remedy> remedy =
                    Optional.ofNullable(e instanceof RefusalException refusal ? refusal.remedy() : null);
            operator.onResult(new Operator.Result(
                    groupId, "failed", List.of(), "; correct the cause, and repeat the command", remedy));
            hasLostAHost = !hosts.allStillAnswer();
        }
    }
}
