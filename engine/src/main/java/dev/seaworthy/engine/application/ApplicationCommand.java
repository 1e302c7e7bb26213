package dev.seaworthy.engine.application;

import dev.seaworthy.engine.session.SessionCommand;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * A log entry for an application. A {@link Submit} of version 1 is encoded as its session command alone, as in release
 * 0.2.0. All others begin with a letter and their number as 32 bits, big-endian.
 */
public sealed interface ApplicationCommand {
    /** Returns the encoding for the log. */
    byte[] encode();

    /** Returns bytes that are equal for a proposal and for every entry that a leader may append for it. */
    default byte[] identity() {
        return encode();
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
    }

    /** Fires up to so many of the timers that are due at the entry's cluster time. */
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
        }
        return switch (bytes.length == headerBytes ? bytes[0] : 0) {
            case FireTimers.TAG -> new FireTimers(number);
            case Upgrade.TAG -> new Upgrade(number);

            case RestartEvents.TAG -> new RestartEvents();
            default -> new Submit(1, bytes);
        };
    }

    private static ByteBuffer header(byte tag, int number, int bodyBytes) {
        return ByteBuffer.allocate(1 + Integer.BYTES + bodyBytes).put(tag).putInt(number);
    }
}
