package dev.seaworthy.server.forward;

import dev.seaworthy.engine.application.ApplicationCommand;
import dev.seaworthy.engine.application.CommandPrefix;
import dev.seaworthy.kv.members.CompositeStateMachine;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.server.leader.LeaderTask;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/** A task on its way to the leader, or waiting for its outcome. */
public final class ForwardedTask {
    final ForwardMessage.Submit submit;
    final Consumer<Outcome<byte[]>> listener;

    /** The checksum of a command; 0 for another task. */
    final long checksum;

    /** Whether the log does not rule out that the task was executed. Only commands can be recognized in it. */
    boolean mayBeInLog;

    /** Whether anything was sent or received for the task since the last poll timer. */
    boolean active = true;

    /** Whether the leader has reported that the task has not arrived. */
    boolean wasLost;

    /** How many poll timers the task has outlived since its term was known to be over. */
    int latePolls;

    /** The result; null before its first chunk. */
    byte[] result;

    int receivedBytes;

    private final LeaderLink link;

    ForwardedTask(LeaderLink link, ForwardMessage.Submit submit, Consumer<Outcome<byte[]>> listener) {
        this.link = link;
        this.submit = submit;
        this.listener = listener;
        checksum = submit.task() instanceof LeaderTask.Command command ? checksum(command.bytes()) : 0;
        mayBeInLog = !(submit.task() instanceof LeaderTask.Command);
    }

    /**
     * A command and its entry in the log have equal checksums, whatever the leader has added. A collision only makes an
     * outcome unknown that could have been certain.
     */
    static long checksum(byte[] command) {
        CommandPrefix application = CompositeStateMachine.APPLICATION;
        byte[] identity = application.matches(command)
                ? ApplicationCommand.decode(application.remove(command)).identity()
                : command;
        CRC32C crc = new CRC32C();
        crc.update(identity);
        return (long) identity.length << Integer.SIZE | crc.getValue();
    }

    long number() {
        return submit.number();
    }

    /** Whether the task may have reached the leader. */
    public boolean isSent() {
        return link.isSent(this);
    }

    /** Stops sending the task and waiting for its outcome. */
    public void abandon() {
        link.remove(this);
    }
}
