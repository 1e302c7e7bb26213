package dev.seaworthy.engine.catalog;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.entry.Encodable;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/**
 * One entry of the catalog's log. A host has one batch in flight at a time, and the catalog executes it only if it is
 * newer than that host's last one.
 *
 * @param boot the number of the host's process, which grows with every start
 * @param sequence the number of the batch in that process
 */
@ApiStatus.Internal
public record CatalogBatch(Member host, long boot, long sequence, List<CatalogCommand> commands) {
    /** The maximum number of commands in a batch, which then takes less than 64 KiB. */
    public static final int COMMANDS_MAX = 256;

    private static final int FORMAT = 1;

    /** The payload of the entry. */
    public byte[] encode() {
        return Encodable.toBytes(out -> {
            out.writeByte(FORMAT);
            MemberCodec.write(out, host);
            out.writeLong(boot);
            out.writeLong(sequence);
            out.writeShort(commands.size());
            for (CatalogCommand command : commands) {
                command.writeTo(out);
            }
        });
    }

    /**
     * The inverse of {@link #encode}.
     *
     * @throws IllegalArgumentException if the bytes are not a batch
     */
    public static CatalogBatch decode(byte[] bytes) {
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
        try {
            if (in.readByte() != FORMAT) {
                throw new IOException("unknown format " + bytes[0]);
            }
            Member host = MemberCodec.read(in);
            long boot = in.readLong();
            long sequence = in.readLong();
            List<CatalogCommand> commands = new ArrayList<>();
            for (int left = in.readUnsignedShort(); left > 0; left--) {
                commands.add(CatalogCommand.read(in));
            }
            if (in.available() > 0) {
                throw new IOException("trailing bytes");
            }
            return new CatalogBatch(host, boot, sequence, commands);
        } catch (IOException e) {
            throw new IllegalArgumentException("not a batch of catalog commands: " + e, e);
        }
    }
}
