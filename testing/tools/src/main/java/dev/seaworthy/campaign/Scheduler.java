package dev.seaworthy.campaign;

import java.io.IOException;
import java.util.List;

/** Has tasks run somewhere, in batches. Closing it abandons those under way. Not thread safe. */
public interface Scheduler extends AutoCloseable {
    /** Starts a batch of at least one task. All results of the batch before it must have been taken. */
    void submit(List<String> tasks) throws IOException;

    /**
     * Waits for the next result. Each task has exactly one, and they come in any order.
     *
     * @throws IOException if no further result will come
     */
    TaskResult take() throws IOException, InterruptedException;

    @Override
    void close() throws IOException;
}
