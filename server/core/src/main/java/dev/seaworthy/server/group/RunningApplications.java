package dev.seaworthy.server.group;

import dev.seaworthy.engine.application.AnswerBudget;
import dev.seaworthy.engine.application.ApplicationGroup;
import dev.seaworthy.engine.application.HostedApplication;
import dev.seaworthy.engine.group.GroupApplication;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The applications of a host's running replicas, by group. Used on the host's thread. */
public final class RunningApplications {
    private final TreeMap<Long, HostedApplication> byGroup = new TreeMap<>();
    private final AnswerBudget answers;
    private Consumer<HostedApplication> closeListener = closed -> {};

    /** @param answerBytesMax the memory for the answers in the sessions of all groups */
    public RunningApplications(long answerBytesMax) {
        answers = new AnswerBudget(answerBytesMax);
    }

    /**
     * Registers an application until the host closes the result.
     *
     * @param tasks see {@link GroupApplication.Factory#open}
     * @param onClose called then; must not block
     */
    public GroupApplication add(
            long groupId, HostedApplication application, Consumer<Runnable> tasks, Runnable onClose) {
        byGroup.put(groupId, application);
        return new ApplicationGroup(application, answers.track(application, tasks), () -> {
            byGroup.remove(groupId, application);
            closeListener.accept(application);
            onClose.run();
        });
    }

    /** Null if the host runs no replica of the group. */
    HostedApplication of(long groupId) {
        return byGroup.get(groupId);
    }

    /** Sets the one listener for applications whose replicas end. */
    void onClose(Consumer<HostedApplication> listener) {
        closeListener = listener;
    }
}
