package dev.seaworthy.campaign.shard;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * What a shard's file holds.
 *
 * @param file where it is
 * @param plan the shard's
 * @param chunks what it has done, in the order in which it did it
 */
public record ShardContent(Path file, ShardPlan plan, List<ChunkResult> chunks) {
    public ShardContent {
        chunks = List.copyOf(chunks);
    }

    /**
     * Reads a file. An incomplete last line is ignored: its chunk was never reported as done.
     *
     * @return its content; null where not even the first line is whole
     * @throws ShardException where a line before the last is damaged, or chunks do not belong to the shard
     */
    public static ShardContent read(Path file) throws ShardException {
        List<ShardPlan> plans = new ArrayList<>();
        List<ChunkResult> chunks = new ArrayList<>();
        Journal.read(file, (number, line) -> {
            if (number == 1) {
                plans.add(ShardLines.plan(line));
            } else {
                chunks.add(chunk(line, plans.get(0)));
            }
        });
        return plans.isEmpty() ? null : new ShardContent(file, plans.get(0), chunks);
    }

    /** @throws IllegalArgumentException if the line is no chunk of this shard */
    static ChunkResult chunk(String line, ShardPlan plan) {
        ChunkResult chunk = ShardLines.chunk(line);
        long number = (chunk.fromSeed() - plan.fromSeed()) / plan.chunkSeeds();
        boolean fits = chunk.fromSeed() >= plan.fromSeed()
                && chunk.toSeed() <= plan.toSeed()
                && plan.owns(number)
                && chunk.fromSeed() == plan.first(number)
                && chunk.toSeed() == plan.last(number)
                && chunk.result().totals().seeds() == chunk.toSeed() - chunk.fromSeed() + 1;
        if (!fits) {
            throw new IllegalArgumentException(
                    "seeds " + chunk.fromSeed() + ".." + chunk.toSeed() + " are no chunk of " + plan);
        }
        return chunk;
    }
}
