package dev.seaworthy.cli.service;

import dev.seaworthy.client.KeyRouter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Divides the items of an import into batches for its groups, or for its only service. Not thread-safe. */
final class ImportTargets {
    private static final int BATCH_ITEMS_MAX = 1_000;
    private static final int BATCH_BYTES = 256 << 10;

    /** For the batches of all groups together. */
    private static final int HELD_BYTES_MAX = 8 << 20;

    /** One group, and how far its import is. */
    static final class Target {
        final RunningService service;

        /** 0 unless the import routes by key. */
        final long groupId;

        /** Whether an earlier run has checked its items, and begun to write them. */
        boolean continues;

        boolean isComplete;
        long written;

        private List<ImportFile.Item> batch = new ArrayList<>();
        private long batchBytes;
        private long read;

        private Target(RunningService service, long groupId) {
            this.service = service;
            this.groupId = groupId;
        }

        /** The start of a message about it. */
        String prefix() {
            return groupId == 0 ? "" : "group " + groupId + ": ";
        }
    }

    interface Step {
        void take(Target target, List<ImportFile.Item> batch) throws IOException;
    }

    final List<Target> all = new ArrayList<>();

    private final Optional<RowRouter> rows;
    private long heldBytes;

    ImportTargets(RunningService service, Optional<KeyRouter> router) {
        rows = router.map(it -> new RowRouter(it, service.describe()));
        if (router.isEmpty()) {
            all.add(new Target(service, 0));
            return;
        }
        for (long id = 1; id <= router.get().groups(); id++) {
            all.add(new Target(service.inGroup(id), id));
        }
    }

    /** Passes on the items that are not written yet, in their order within each group. A large item is alone. */
    void forEachBatch(ImportFile in, Step step) throws IOException {
        all.forEach(it -> it.read = 0);
        for (ImportFile.Item item = in.next(); item != null; item = in.next()) {
            Target target = targetOf(in, item);
            if (++target.read <= target.written) {
                continue;
            }
            int bytes = item.json().bytes().length;
            if (target.batch.size() == BATCH_ITEMS_MAX || target.batchBytes + bytes > BATCH_BYTES) {
                flush(target, step);
            }
            target.batch.add(item);
            target.batchBytes += bytes;
            heldBytes += bytes;
            if (heldBytes > HELD_BYTES_MAX) {
                flushAll(step);
            }
        }
        flushAll(step);
    }

    private Target targetOf(ImportFile in, ImportFile.Item item) {
        if (rows.isEmpty()) {
            return all.get(0);
        }
        OptionalLong group = rows.get().groupOf(item.json());
        if (group.isEmpty()) {
            throw in.badLine(
                    item.line(),
                    "--groups routes only rows whose key begins with a string, a whole number or a UUID:"
                            + " move other lines to a"
                            + " file of their own, and import that with --group ID");
        }
        return all.get((int) group.getAsLong() - 1);
    }

    private void flushAll(Step step) throws IOException {
        for (Target target : all) {
            flush(target, step);
        }
    }

    private void flush(Target target, Step step) throws IOException {
        if (!target.batch.isEmpty()) {
            step.take(target, target.batch);
            heldBytes -= target.batchBytes;
            target.batch = new ArrayList<>();
            target.batchBytes = 0;
        }
    }
}
