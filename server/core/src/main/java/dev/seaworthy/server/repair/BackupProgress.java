package dev.seaworthy.server.repair;

import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/** Counts the bytes that a long step with a backup or a data directory has processed. */
public interface BackupProgress {
    BackupProgress NONE = (step, count) -> {};

    /** Counts bytes for a step such as "saving group 7". */
    void add(String step, long count);

    /** Returns a stream that counts what is read in blocks. */
    default InputStream reading(String step, InputStream source) {
        return new FilterInputStream(source) {
            @Override
            public int read(byte[] into, int from, int count) throws IOException {
                int read = source.read(into, from, count);
                add(step, Math.max(0, read));
                return read;
            }
        };
    }

    /** Returns a stream that counts what is written in blocks. */
    default OutputStream writing(String step, OutputStream target) {
        return new FilterOutputStream(target) {
            @Override
            public void write(byte[] content, int from, int count) throws IOException {
                target.write(content, from, count);
                add(step, count);
            }
        };
    }
}
