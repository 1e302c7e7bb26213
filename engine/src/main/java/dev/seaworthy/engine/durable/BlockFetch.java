package dev.seaworthy.engine.durable;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.host.ExtensionHost;
import dev.seaworthy.engine.host.ExtensionMessage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Fills the incoming directory with the files of one manifest. Each block is first looked for there and in the member's
 * own database, so an interrupted fetch resumes, with any leader and checkpoint, and unchanged data is not sent. Used
 * on the replica's thread.
 */
final class BlockFetch {
    /** Enough to overlap hashing with sending, and little enough to leave the connection to heartbeats. */
    private static final int BLOCKS_IN_FLIGHT = 3;

    /** What the member has at a block's place. Its database may change, so that content is kept. */
    private record Local(byte[] incomingHash, byte[] currentHash, byte[] current) {}

    private final ExtensionHost host;
    private final DurablePorts ports;
    private final JobLane transfers;
    private final Member source;
    private final Manifest manifest;
    private final Map<Block, Local> requested = new LinkedHashMap<>();
    private int item;
    private long offset;

    /** The blocks that are being looked for, requested or stored. */
    private int inFlight;

    private boolean cancelled;
    private boolean outOfSpace;

    BlockFetch(ExtensionHost host, DurablePorts ports, JobLane transfers, Member source, Manifest manifest) {
        this.host = host;
        this.ports = ports;
        this.transfers = transfers;
        this.source = source;
        this.manifest = manifest;
    }

    void start() {
        ports.observer().onFetching(manifest);
        inFlight++;
        write(
                () -> {
                    ports.files().allocate(ports.files().incoming(), manifest.items());
                    ports.files().reserveIncoming(manifest.bytes());
                    return manifest;
                },
                reserved -> {
                    if (cancelled) {
                        ports.files().release(ports.files().incoming());
                    }
                    onStepDone();
                });
    }

    Manifest manifest() {
        return manifest;
    }

    boolean isComplete() {
        return inFlight == 0;
    }

    /** Whether the fetch cannot be completed, because the files do not fit on the disk. */
    boolean isOutOfSpace() {
        return outOfSpace;
    }

    /** Submits no more jobs. Those that were submitted precede the jobs of any later fetch. */
    void cancel() {
        cancelled = true;
        ports.files().release(ports.files().incoming());
    }

    private void onStepDone() {
        inFlight--;
        while (!cancelled
                && inFlight < BLOCKS_IN_FLIGHT
                && item < manifest.items().size()) {
            long left = manifest.items().get(item).bytes() - offset;
            if (left > 0) {
                int bytes = (int)
                        Math.min(left, Math.min(Block.BYTES_MAX, host.limits().chunkBytesMax()));
                lookFor(new Block(manifest.id(), item, offset, bytes));
                offset += bytes;
            } else {
                item++;
                offset = 0;
            }
        }
    }

    private void lookFor(Block block) {
        inFlight++;
        transfers.call(
                "receiving a checkpoint",
                () -> {
                    byte[] current = readOwn(block);
                    return new Local(Block.hash(read(ports.files().incoming(), block)), Block.hash(current), current);
                },
                local -> {
                    requested.put(block, local);
                    request(block, local);
                });
    }

    /** Only saves a transfer. The database may have locked the block, which on Windows keeps others from reading it. */
    private byte[] readOwn(Block block) {
        try {
            return read(ports.files().current(), block);
        } catch (IOException unreadable) {
            return new byte[0];
        }
    }

    private byte[] read(Path directory, Block block) throws IOException {
        return ports.files().read(block.file(directory, manifest), block.offset(), block.bytes());
    }

    private void request(Block block, Local local) {
        if (!cancelled) {
            host.send(source, ExtensionMessage.BLOCK_REQUEST, block.with(local.incomingHash(), local.currentHash()));
        }
    }

    void repeatRequests() {
        requested.forEach((block, local) -> {
            host.probe(DurableProbe.BLOCK_REQUEST_REPEATED);
            request(block, local);
        });
    }

    /** Returns whether the reply was awaited. */
    boolean onReply(Block block, byte[] hash, byte[] sent) {
        Local local = requested.remove(block);
        if (local == null) {
            return false;
        }
        ports.observer().onBlock(block.bytes(), sent.length == 0);
        if (Arrays.equals(hash, local.incomingHash())) {
            host.probe(DurableProbe.BLOCK_RESUMED);
            onStepDone();
        } else if (sent.length == 0) {
            host.probe(DurableProbe.BLOCK_COPIED);
            store(block, hash, local.current(), local);
        } else {
            store(block, hash, sent, local);
        }
        return true;
    }

    private void store(Block block, byte[] hash, byte[] content, Local local) {
        write(
                () -> {
                    boolean sound = Arrays.equals(hash, Block.hash(content));
                    if (sound) {
                        ports.files().write(block.file(ports.files().incoming(), manifest), block.offset(), content);
                    }
                    return sound;
                },
                sound -> {
                    if (sound) {
                        onStepDone();
                    } else {
                        // A late reply to the hashes of an earlier fetch. The request is repeated.
                        requested.put(block, local);
                    }
                });
    }

    /** Submits a job that ends the fetch if it lacks space. Any other failure halts the replica. */
    private <T> void write(JobLane.Job<T> job, Consumer<T> onResult) {
        transfers.callUnlessFull("receiving a checkpoint", job, onResult, () -> outOfSpace = true);
    }
}
