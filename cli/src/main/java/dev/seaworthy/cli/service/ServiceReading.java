package dev.seaworthy.cli.service;

import dev.seaworthy.typed.codec.Json;
import dev.seaworthy.typed.runtime.StateInspector;
import java.util.List;

/** What can be read alike from a running service and from its files. */
interface ServiceReading extends AutoCloseable {
    Json describe();

    /** See {@link StateInspector#scan}. */
    StateInspector.Page scan(Json request);

    /** The recent calls after a log index, the oldest first. */
    List<Json> calls(long after, boolean onlyFailed);

    @Override
    void close();
}
