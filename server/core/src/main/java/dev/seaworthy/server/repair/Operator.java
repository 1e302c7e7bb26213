package dev.seaworthy.server.repair;

import dev.seaworthy.storage.remedy.RefusalException;
import dev.seaworthy.storage.remedy.Remedy;
import java.util.List;
import java.util.Optional;

/** The caller of a procedure: hears what happens, and decides which losses are acceptable. By default, none is. */
public interface Operator extends BackupProgress {
    /**
     * What has become of a group.
     *
     * @param outcome one word, which scripts read
     * @param hosts those of its replicas; none if it has not got its data
     * @param detail continues a line after the hosts
     * @param remedy for a failure; a warning has named it
     */
    record Result(long groupId, String outcome, List<Long> hosts, String detail, Optional<Remedy> remedy) {
        public Result(long groupId, String outcome, List<Long> hosts, String detail) {
            this(groupId, outcome, hosts, detail, Optional.empty());
        }

        public String describe() {
            return BackupFiles.nameOf(groupId) + ": " + outcome + (hosts.isEmpty() ? "" : " on the hosts " + hosts)
                    + detail;
        }
    }

    /** Whether the operator has confirmed that the other members or hosts are permanently lost. */
    default boolean hasConfirmed() {
        return false;
    }

    default boolean accepts(Remedy.Accept loss) {
        return false;
    }

    /**
     * What a recovery keeps and what it may lose, before it changes anything. Unless that is confirmed, it ends here.
     *
     * @param action continues "This would"
     */
    default void onPlan(String action, List<String> consequences) {}

    default void onWarning(String warning) {}

    default void onResult(Result result) {}

    @Override
    default void add(String step, long count) {}

    /** @throws RefusalException unless this kind of loss is accepted */
    default void requireAccepted(Remedy.Accept loss, String why) {
        if (!accepts(loss)) {
            throw new RefusalException("nothing was changed, because " + why, loss);
        }
    }
}
