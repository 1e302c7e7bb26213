package dev.seaworthy.cli.service;

import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.ByteProgress;
import dev.seaworthy.typed.codec.Json;
import dev.seaworthy.typed.runtime.RecentCalls;
import dev.seaworthy.typed.runtime.ServiceAdministration;
import dev.seaworthy.typed.runtime.StateInspector;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;

/** A service in a backup or a stopped data directory. */
final class ServiceFiles implements ServiceReading {
    private final RecentCalls calls = new RecentCalls();
    private final StoredService stored;
    private final StateInspector inspector;

    ServiceFiles(Path source, OptionalLong group, Path scratch, ByteProgress progress) {
        try (progress) {
            stored = StoredService.open(source, group, scratch, progress, calls::add);
        }
        inspector = StateInspector.of(stored.state());
    }

    StateInspector inspector() {
        return inspector;
    }

    /** Differs between any two states. */
    String digest() {
        return stored.state().digest().toString();
    }

    @Override
    public Json describe() {
        return inspector.describe();
    }

    @Override
    public StateInspector.Page scan(Json request) {
        try {
            return inspector.scan(request, true);
        } catch (ServiceAdministration.Refusal e) {
            throw new BadInputException(e.getMessage(), e);
        }
    }

    @Override
    public List<Json> calls(long after, boolean onlyFailed) {
        return calls.list(inspector, after, onlyFailed);
    }

    @Override
    public void close() {
        stored.close();
    }
}
