package dev.seaworthy.engine.application;

import dev.seaworthy.engine.session.SessionCommand;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * A log entry for an application. A {@link Submit} of version 1 is encoded as its session command alone, as in release
 * 0.2.0. All others begin with a letter and their number as 32 bits, big-endian.
 */
public sealed interface ApplicationCommand {
    /** Returns the encoding for the log. */
    byte[] encode();

    /** The command of a session that this entry carries or answers; null if there is none. */
    default SessionCommand.Execute execute() {
        return null;
    }

    /** Returns bytes that are equal for a proposal and for every entry that a leader may append for it. */
    default byte[] identity() {
        SessionCommand.Execute execute = execute();
        return execute == null
                ? encode()
                : ByteBuffer.allocate(2 * Long.BYTES)
                        .putLong(execute.clientId())
                        .putLong(execute.sequence())
                        .array();
    }

    /** Returns a copy without the user's bytes, which has the same effect on sessions. */
    default ApplicationCommand withoutUserBytes() {
        return this;
    }

    /**
     * A client's command.
     *
     * @param version the version of its format. Above the cluster's, the command counts as malformed
     * @param sessionCommand an encoded {@link SessionCommand}
     */
    record Submit(int version, byte[] sessionCommand) implements ApplicationCommand {
        private static final byte TAG = 'V';

        @Override
        public byte[] encode() {
            return version == 1
                    ? sessionCommand
                    : header(TAG, version, sessionCommand.length)
                            .put(sessionCommand)
                            .array();
        }

        @Override
        public SessionCommand.Execute execute() {
            try {
                return SessionCommand.decode(sessionCommand) instanceof SessionCommand.Execute it ? it : null;
            } catch (IllegalArgumentException malformed) {
                return null;
            }
        }

        @Override
        public ApplicationCommand withoutUserBytes() {
            try {
                return SessionCommand.decode(sessionCommand) instanceof SessionCommand.Execute it
                        ? new Submit(version, Outcome.bare(it).encode())
                        : this;
            } catch (IllegalArgumentException malformed) {
                return new Submit(1, Outcome.NOTHING);
            }
        }
    }

    /**
     * What the leader has computed for a command or a timer, or a part of that. It is <i>void</i>, and has no effect,
     * unless it continues the {@link OutcomeChain}.
     *
     * <p>The number of the header is {@code partsBefore}. The base and the id follow as 64 bits each, then the letter C
     * and the session's three numbers, or T and the timer's id, or P for a part, and then the bytes.
     *
     * @param base the id of the entry before it
     * @param id a random number
     * @param partsBefore how many entries have carried the beginning of the outcome
     * @param execute without its bytes; null for a timer, and for any part but the last
     * @param timerId null for a command, and for any part but the last
     */
    record Outcome(long base, long id, int partsBefore, SessionCommand.Execute execute, String timerId, byte[] bytes)
            implements ApplicationCommand {
        private static final byte TAG = 'O';
        private static final byte[] NOTHING = {};

        static SessionCommand.Execute bare(SessionCommand.Execute it) {
            return new SessionCommand.Execute(it.clientId(), it.sequence(), it.firstUnanswered(), NOTHING);
        }

        /** Whether another entry continues it. */
        public boolean isPart() {
            return execute == null && timerId == null;
        }

        int headerBytes() {
            int subjectBytes = execute != null
                    ? 3 * Long.BYTES
                    : timerId != null ? Integer.BYTES + Character.BYTES * timerId.length() : 0;
            return 1 + Integer.BYTES + 2 * Long.BYTES + 1 + subjectBytes;
        }

        @Override
        public byte[] encode() {
            ByteBuffer out = ByteBuffer.allocate(headerBytes() + bytes.length);
            out.put(TAG).putInt(partsBefore).putLong(base).putLong(id);
            if (execute != null) {
                out.put((byte) 'C').putLong(execute.clientId()).putLong(execute.sequence());
                out.putLong(execute.firstUnanswered());
            } else if (timerId != null) {
                out.put((byte) 'T').putInt(timerId.length());
                timerId.chars().forEach(it -> out.putChar((char) it));
            } else {
                out.put((byte) 'P');
            }
            return out.put(bytes).array();
        }

        @Override
        public ApplicationCommand withoutUserBytes() {
            return isPart() ? this : new Outcome(base, id, partsBefore, execute, timerId, NOTHING);
        }

        private static ApplicationCommand decode(byte[] entry, int partsBefore) {
            try {
                ByteBuffer in = ByteBuffer.wrap(entry).position(1 + Integer.BYTES);
                long base = in.getLong();
                long id = in.getLong();
                byte kind = in.get();
                SessionCommand.Execute execute = kind == 'C'
                        ? new SessionCommand.Execute(in.getLong(), in.getLong(), in.getLong(), NOTHING)
                        : null;
                String timerId = kind == 'T' ? readString(in) : null;
                byte[] bytes = Arrays.copyOfRange(entry, in.position(), entry.length);
                return kind == 'C' || kind == 'T' || kind == 'P'
                        ? new Outcome(base, id, partsBefore, execute, timerId, bytes)
                        : new Submit(1, entry);
            } catch (BufferUnderflowException | IllegalArgumentException malformed) {
                return new Submit(1, entry);
            }
        }

        private static String readString(ByteBuffer in) {
            int length = in.getInt();
            String text = in.asCharBuffer().limit(length).toString();
            in.position(in.position() + Character.BYTES * length);
            return text;
        }
    }

    /**
     * Switches the cluster to {@link Outcome}s. It is encoded as an {@link Upgrade} to one of the two highest versions,
     * so that a state machine without outcomes halts at it.
     *
     * @param afterCommands whether commands may precede it in the log
     */
    record EnableOutcomes(boolean afterCommands) implements ApplicationCommand {
        /** Code with this version, or a higher one, cannot use outcomes. */
        static final int VERSION_MIN = Integer.MAX_VALUE - 1;

        /** What the entry means to a state machine without outcomes. */
        public Upgrade asUpgrade() {
            return new Upgrade(afterCommands ? Integer.MAX_VALUE : VERSION_MIN);
        }

        @Override
        public byte[] encode() {
            return asUpgrade().encode();
        }
    }

    /**
     * Fires up to so many of the timers that are due at the entry's cluster time. Among outcomes, it only records that
     * time.
     */
    record FireTimers(int countMax) implements ApplicationCommand {
        private static final byte TAG = 'T';

        @Override
        public byte[] encode() {
            return header(TAG, countMax, 0).array();
        }
    }

    /** Raises the cluster's version, unless it is as high already. */
    record Upgrade(int version) implements ApplicationCommand {
        private static final byte TAG = 'U';

        @Override
        public byte[] encode() {
            return header(TAG, version, 0).array();
        }
    }

    /**
     * Discards the events before a sequence number, which follows the number 0 as 64 bits. Release 0.3.0 takes it as
     * malformed and keeps them, which changes no result.
     */
    record DiscardEvents(long before) implements ApplicationCommand {
        private static final byte TAG = 'E';

        @Override
        public byte[] encode() {
            return header(TAG, 0, Long.BYTES).putLong(before).array();
        }
    }

    /**
     * Discards all events, and numbers the next ones from the entry's index on. After a restore, subscribers thus find
     * a gap instead of other events with numbers that they know.
     */
    record RestartEvents() implements ApplicationCommand {
        private static final byte TAG = 'R';

        @Override
        public byte[] encode() {
            return header(TAG, 0, 0).array();
        }
    }

    /**
     * Decodes a command, without its stamp. Malformed bytes become a {@link Submit}, which the sessions then reject.
     */
    static ApplicationCommand decode(byte[] entry) {
        byte[] bytes = StampedCommand.decode(entry).command();
        int headerBytes = 1 + Integer.BYTES;
        int number = bytes.length < headerBytes ? 0 : ByteBuffer.wrap(bytes).getInt(1);
        if (number > 1 && bytes[0] == Submit.TAG) {
            return new Submit(number, Arrays.copyOfRange(bytes, headerBytes, bytes.length));
        } else if (bytes.length == headerBytes + Long.BYTES && bytes[0] == DiscardEvents.TAG) {
            return new DiscardEvents(ByteBuffer.wrap(bytes).getLong(headerBytes));
        } else if (bytes.length > headerBytes && number >= 0 && bytes[0] == Outcome.TAG) {
            return Outcome.decode(bytes, number);
        }
        return switch (bytes.length == headerBytes ? bytes[0] : 0) {
            case FireTimers.TAG -> new FireTimers(number);
            case Upgrade.TAG ->
                number < EnableOutcomes.VERSION_MIN
                        ? new Upgrade(number)
                        : new EnableOutcomes(number == Integer.MAX_VALUE);
            case RestartEvents.TAG -> new RestartEvents();
            default -> new Submit(1, bytes);
        };
    }

    private static ByteBuffer header(byte tag, int number, int bodyBytes) {
        return ByteBuffer.allocate(1 + Integer.BYTES + bodyBytes).put(tag).putInt(number);
    }
}
