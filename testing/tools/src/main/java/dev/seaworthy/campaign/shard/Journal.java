package dev.seaworthy.campaign.shard;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * A file of lines for resuming work: it has a single writer, and an appended line is durable. Must be closed. Not
 * thread safe.
 */
public final class Journal implements AutoCloseable {
    private final Path file;
    private final FileChannel channel;

    /** Understands the lines of a journal. */
    public interface Reader {
        /**
         * Takes the next line.
         *
         * @param number from 1
         * @throws IllegalArgumentException if it is damaged; the message says how
         * @throws ShardException if the file is of no use for another reason
         */
        void accept(int number, String line) throws ShardException;
    }

    private Journal(Path file, FileChannel channel) {
        this.file = file;
        this.channel = channel;
    }

    /**
     * Creates a journal, or reads the one that is there and cuts off what was torn.
     *
     * @param header the first line of a new journal, which the reader does not get
     * @throws ShardException if it is damaged, in use, refused by the reader, or cannot be written
     */
    public static Journal open(Path file, String header, Reader reader) throws ShardException {
        try {
            FileChannel channel = FileChannel.open(
                    file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
            try {
                lock(channel, file);
                // Through this channel: closing any other one of the file would release the lock.
                channel.truncate(read(file, Channels.newInputStream(channel).readAllBytes(), reader));
                Journal journal = new Journal(file, channel);
                if (channel.size() == 0) {
                    journal.append(header);
                }
                return journal;
            } catch (IOException | ShardException | RuntimeException failure) {
                channel.close();
                throw failure;
            }
        } catch (IOException failure) {
            throw new ShardException("cannot write " + file + ": " + failure.getMessage(), failure);
        }
    }

    /** Reads a journal that another process may be writing. */
    static void read(Path file, Reader reader) throws ShardException {
        try {
            read(file, Files.readAllBytes(file), reader);
        } catch (IOException failure) {
            throw new ShardException("cannot read " + file + ": " + failure.getMessage(), failure);
        }
    }

    /** Returns where the valid lines end. An incomplete last line was never reported as written. */
    private static int read(Path file, byte[] bytes, Reader reader) throws ShardException {
        int sound = 0;
        int number = 0;
        for (int end = 0; end < bytes.length; end++) {
            if (bytes[end] == '\n') {
                try {
                    reader.accept(++number, new String(bytes, sound, end - sound, StandardCharsets.UTF_8));
                    sound = end + 1;
                } catch (IllegalArgumentException malformed) {
                    if (number == 1 || end + 1 < bytes.length) {
                        throw new ShardException(
                                file + ": line " + number + " is damaged: " + malformed.getMessage(), malformed);
                    }
                }
            }
        }
        return sound;
    }

    private static void lock(FileChannel channel, Path file) throws IOException, ShardException {
        try {
            if (channel.tryLock() == null) {
                throw new ShardException(file + " is being written by another process");
            }
        } catch (OverlappingFileLockException heldHere) {
            throw new ShardException(file + " is being written by this process already", heldHere);
        }
    }

    /**
     * Appends a line, given without its end, and syncs it.
     *
     * @throws ShardException if it cannot be written
     */
    public void append(String line) throws ShardException {
        ByteBuffer bytes = StandardCharsets.UTF_8.encode(line + "\n");
        try {
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            channel.force(true);
        } catch (IOException failure) {
            throw new ShardException("cannot write " + file + ": " + failure.getMessage(), failure);
        }
    }

    @Override
    public void close() throws ShardException {
        try {
            channel.close();
        } catch (IOException failure) {
            throw new ShardException("cannot close " + file + ": " + failure.getMessage(), failure);
        }
    }
}
