package dev.seaworthy.campaign.shard;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The file from which a shard resumes: it has a single writer, and a written line is durable. Must be closed. Not
 * thread safe.
 */
public final class ShardFile implements AutoCloseable {
    private final Journal journal;
    private final List<ChunkResult> chunks;

    private ShardFile(Journal journal, List<ChunkResult> chunks) {
        this.journal = journal;
        this.chunks = chunks;
    }

    /**
     * Begins the file of a shard, or goes on with it where it was left; what was torn is cut off.
     *
     * @param folder where it is, or is to be
     * @throws ShardException where it belongs to another campaign, is damaged, in use, or cannot be written
     */
    public static ShardFile open(Path folder, ShardPlan plan) throws ShardException {
        Path file = folder.resolve(plan.fileName());
        List<ChunkResult> chunks = new ArrayList<>();
        Journal journal = Journal.open(file, ShardLines.of(plan), (number, line) -> {
            if (number > 1) {
                chunks.add(ShardContent.chunk(line, plan));
            } else if (!ShardLines.plan(line).equals(plan)) {
                throw new ShardException(
                        file + " belongs to another campaign: " + ShardLines.plan(line) + "; this is " + plan);
            }
        });
        return new ShardFile(journal, chunks);
    }

    /** The chunks that are done. */
    public List<ChunkResult> chunks() {
        return List.copyOf(chunks);
    }

    /**
     * Another chunk is done; on return that is on the disk.
     *
     * @throws ShardException where it cannot be written
     */
    public void add(ChunkResult chunk) throws ShardException {
        journal.append(ShardLines.of(chunk));
        chunks.add(chunk);
    }

    /** Releases the file for other writers. */
    @Override
    public void close() throws ShardException {
        journal.close();
    }
}
