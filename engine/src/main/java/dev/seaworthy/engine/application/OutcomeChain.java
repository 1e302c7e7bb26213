package dev.seaworthy.engine.application;

import dev.seaworthy.engine.entry.Encodable;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * How far a log of outcomes has been applied. Each {@link ApplicationCommand.Outcome} names the one before it, and is
 * void unless that is the last one applied. Immutable.
 *
 * @param lastCommandIndex no entry after this one is a command that every replica runs; 0 if there never was one
 * @param lastId the id of the last entry that was applied; 0 if there is none
 * @param parts the beginning of an outcome whose last entry has not been applied
 */
public record OutcomeChain(long lastCommandIndex, long lastId, List<byte[]> parts) implements Encodable {
    /** The chain after an entry that continues it. */
    OutcomeChain after(ApplicationCommand.Outcome entry) {
        return new OutcomeChain(lastCommandIndex, entry.id(), entry.isPart() ? partsThrough(entry) : List.of());
    }

    /** The whole outcome that such an entry ends, without another copy of it. */
    InputStream assemble(ApplicationCommand.Outcome last) {
        return last.partsBefore() == 0
                ? new ByteArrayInputStream(last.bytes())
                : new SequenceInputStream(Collections.enumeration(partsThrough(last).stream()
                        .map(ByteArrayInputStream::new)
                        .toList()));
    }

    /** The first entry of an outcome replaces the parts that a deposed leader has left. */
    private List<byte[]> partsThrough(ApplicationCommand.Outcome entry) {
        return Stream.concat(parts.stream().limit(entry.partsBefore()), Stream.of(entry.bytes()))
                .toList();
    }

    @Override
    public void writeTo(DataOutputStream out) throws IOException {
        out.writeLong(lastCommandIndex);
        out.writeLong(lastId);
        out.writeInt(parts.size());
        for (byte[] part : parts) {
            Encodable.writeBytes(out, part);
        }
    }

    static OutcomeChain read(DataInputStream in) throws IOException {
        long lastCommandIndex = in.readLong();
        long lastId = in.readLong();
        List<byte[]> parts = new ArrayList<>();
        for (int count = in.readInt(); count > 0; count--) {
            parts.add(Encodable.readBytes(in));
        }
        return new OutcomeChain(lastCommandIndex, lastId, List.copyOf(parts));
    }
}
