package dev.seaworthy.engine.host;

import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.NoSuchElementException;
import org.junit.jupiter.api.Test;

class SnapshotLoadTest {
    @Test
    void repeatedLoadReportsItsOwnFailureAndNotThatOfTheFirstContent() {
        ArrayDeque<InputStream> contents = new ArrayDeque<>();
        contents.add(new InputStream() {
            @Override
            public int read() throws IOException {
                throw new IOException("too many open files");
            }

            @Override
            public int read(byte[] into, int offset, int length) throws IOException {
                return read();
            }

            @Override
            public void close() throws IOException {
                read();
            }
        });
        MemorySnapshots store = new MemorySnapshots();
        store.opener = contents::remove;
        SnapshotLoad load = new SnapshotLoad(null, store, in -> {
            in.readAllBytes();
            return () -> {};
        });

        load.run();
        load.run();

        assertThrows(NoSuchElementException.class, load::install);
    }
}
