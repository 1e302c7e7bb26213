package dev.seaworthy.engine.catalog;

import dev.seaworthy.engine.core.Member;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import org.jetbrains.annotations.ApiStatus;

/** A change of the {@link HostTable}. Release 0.5.0 does not know these commands. */
@ApiStatus.Internal
public sealed interface HostCommand extends CatalogCommand {
    @Override
    default long groupId() {
        return GroupCatalog.GROUP_ID;
    }

    /** Stores a record. One that is not {@linkplain HostRecord#isRegistered registered} replaces none. */
    record Register(HostRecord record) implements HostCommand {
        @Override
        public void writeTo(DataOutputStream out) throws IOException {
            out.writeByte('H');
            record.writeTo(out);
        }
    }

    /**
     * Begins a plan, or adds a goal to the one in progress.
     *
     * @param drain null to rebalance
     * @param movesMax how many groups may move at a time
     * @param moves how many groups are expected to move
     */
    record BeginPlan(HostTable.Drain drain, int movesMax, int moves) implements HostCommand {
        @Override
        public void writeTo(DataOutputStream out) throws IOException {
            out.writeByte('P');
            out.writeBoolean(drain != null);
            if (drain != null) {
                drain.writeTo(out);
            }
            out.writeInt(movesMax);
            out.writeInt(moves);
        }
    }

    /** Ends the plan, if the table still has this {@link HostTable#version}. Moves that have begun go on. */
    record EndPlan(long version) implements HostCommand {
        /** Cancels any plan. */
        public static final long ANY_VERSION = -1;

        @Override
        public void writeTo(DataOutputStream out) throws IOException {
            out.writeByte('E');
            out.writeLong(version);
        }
    }

    /** Lets a drained host have replicas again. */
    record Undrain(Member host) implements HostCommand {
        @Override
        public void writeTo(DataOutputStream out) throws IOException {
            out.writeByte('U');
            MemberCodec.write(out, host);
        }
    }

    /** A move of the plan, which is executed only if the table has this version, and the plan allows another move. */
    record PlannedMove(long version, Move move) implements HostCommand {
        @Override
        public long groupId() {
            return move.groupId();
        }

        @Override
        public void writeTo(DataOutputStream out) throws IOException {
            out.writeByte('L');
            out.writeLong(version);
            move.writeTo(out);
        }
    }

    /** Reads what follows the letter of a kind. */
    static HostCommand read(int kind, DataInputStream in) throws IOException {
        return switch (kind) {
            case 'H' -> new Register(HostRecord.read(in));
            case 'P' -> new BeginPlan(in.readBoolean() ? HostTable.Drain.read(in) : null, in.readInt(), in.readInt());
            case 'E' -> new EndPlan(in.readLong());
            case 'U' -> new Undrain(MemberCodec.read(in));
            case 'L' -> new PlannedMove(in.readLong(), readMove(in));
            default -> throw new IOException("a catalog command of the unknown kind " + kind);
        };
    }

    private static Move readMove(DataInputStream in) throws IOException {
        if (in.readUnsignedByte() != 'V') {
            throw new IOException("a planned move without a version");
        }
        return new Move(in.readLong(), MemberCodec.readList(in), in.readInt(), in.readLong());
    }
}
