package dev.seaworthy.storage.thread;

import java.io.IOException;
import java.io.InputStream;
import org.jetbrains.annotations.ApiStatus;

/** A stream whose reads pass through an interceptor. Not part of the supported API. */
@ApiStatus.Internal
public final class ObservedInput extends InputStream {
    /** One read of the underlying stream. */
    @FunctionalInterface
    public interface Read {
        int run() throws IOException;
    }

    /** Performs a read, once or repeatedly. */
    @FunctionalInterface
    public interface Interceptor {
        int perform(Read read) throws IOException;
    }

    private final InputStream in;
    private final Interceptor interceptor;

    /** Takes ownership of a stream. */
    public ObservedInput(InputStream in, Interceptor interceptor) {
        this.in = in;
        this.interceptor = interceptor;
    }

    @Override
    public int read() throws IOException {
        return interceptor.perform(in::read);
    }

    @Override
    public int read(byte[] into, int from, int count) throws IOException {
        return interceptor.perform(() -> in.read(into, from, count));
    }

    @Override
    public int available() throws IOException {
        return in.available();
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
