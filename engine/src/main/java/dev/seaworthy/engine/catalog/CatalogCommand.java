package dev.seaworthy.engine.catalog;

import dev.seaworthy.engine.core.Member;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/** A change of the catalog. Limits are part of the commands, so that all hosts apply the same ones. */
@ApiStatus.Internal
public sealed interface CatalogCommand
        permits CatalogCommand.Create,
                CatalogCommand.Move,
                CatalogCommand.FinishMove,
                CatalogCommand.Delete,
                CatalogCommand.Restore,
                HostCommand {
    /** The group that it concerns. */
    long groupId();

    /** Writes a letter for the kind, then the fields. */
    void writeTo(DataOutputStream out) throws IOException;

    /** Creates a group with one voter on each host. */
    record Create(long groupId, List<Member> hosts, int groupsPerHostMax) implements CatalogCommand {
        public Create {
            requireValid(groupId, hosts.stream().map(Member::nodeId).toList());
        }

        @Override
        public void writeTo(DataOutputStream out) throws IOException {
            out.writeByte('C');
            writePlacement(out, groupId, hosts, groupsPerHostMax);
        }
    }

    /**
     * Begins to move a group to these hosts, in place of any move in progress.
     *
     * @param expectedVersion the {@link GroupPlacement#version} that the group must have, or {@link #ANY_VERSION}
     */
    record Move(long groupId, List<Member> hosts, int groupsPerHostMax, long expectedVersion)
            implements CatalogCommand {
        /** Makes a move unconditional. */
        public static final long ANY_VERSION = 0;

        public Move {
            requireValid(groupId, hosts.stream().map(Member::nodeId).toList());
        }

        /** An unconditional move. */
        public Move(long groupId, List<Member> hosts, int groupsPerHostMax) {
            this(groupId, hosts, groupsPerHostMax, ANY_VERSION);
        }

        @Override
        public void writeTo(DataOutputStream out) throws IOException {
            out.writeByte(expectedVersion == ANY_VERSION ? 'M' : 'V');
            writePlacement(out, groupId, hosts, groupsPerHostMax);
            if (expectedVersion != ANY_VERSION) {
                out.writeLong(expectedVersion);
            }
        }
    }

    /** Ends the move of this {@link GroupPlacement#version}, unless a later one has replaced it. */
    record FinishMove(long groupId, long version) implements CatalogCommand {
        @Override
        public void writeTo(DataOutputStream out) throws IOException {
            out.writeByte('F');
            out.writeLong(groupId);
            out.writeLong(version);
        }
    }

    /** Deletes a group for good. */
    record Delete(long groupId) implements CatalogCommand {
        @Override
        public void writeTo(DataOutputStream out) throws IOException {
            out.writeByte('D');
            out.writeLong(groupId);
        }
    }

    /**
     * Creates a group from a backup, or replaces all its replicas. Release 0.3.0 does not know this command.
     *
     * @param hosts the first one has the backup
     * @param replacedVersion the {@link GroupPlacement#version} that the group must have; 0 if it must not exist
     */
    record Restore(long groupId, List<Member> hosts, int groupsPerHostMax, long replacedVersion)
            implements CatalogCommand {
        public Restore {
            requireValid(groupId, hosts.stream().map(Member::nodeId).toList());
        }

        @Override
        public void writeTo(DataOutputStream out) throws IOException {
            out.writeByte('R');
            writePlacement(out, groupId, hosts, groupsPerHostMax);
            out.writeLong(replacedVersion);
        }
    }

    /**
     * Checks the arguments with which a group is placed.
     *
     * @throws IllegalArgumentException if they are not valid
     */
    static void requireValid(long groupId, List<Long> nodeIds) {
        if (groupId <= GroupCatalog.GROUP_ID) {
            throw new IllegalArgumentException("a group id is at least 1, not " + groupId);
        }
        if (nodeIds.isEmpty()
                || nodeIds.size() > GroupPlacement.HOSTS_MAX
                || nodeIds.stream().distinct().count() < nodeIds.size()) {
            throw new IllegalArgumentException("group " + groupId + " needs 1 to " + GroupPlacement.HOSTS_MAX
                    + " different hosts, not " + nodeIds);
        }
    }

    /** The inverse of {@link #writeTo}. */
    static CatalogCommand read(DataInputStream in) throws IOException {
        int kind = in.readUnsignedByte();
        return switch (kind) {
            case 'C' -> new Create(in.readLong(), MemberCodec.readList(in), in.readInt());
            case 'M' -> new Move(in.readLong(), MemberCodec.readList(in), in.readInt());
            case 'V' -> readConditionalMove(in);
            case 'F' -> new FinishMove(in.readLong(), in.readLong());
            case 'D' -> new Delete(in.readLong());
            case 'R' -> new Restore(in.readLong(), MemberCodec.readList(in), in.readInt(), in.readLong());
            default -> HostCommand.read(kind, in);
        };
    }

    private static Move readConditionalMove(DataInputStream in) throws IOException {
        Move move = new Move(in.readLong(), MemberCodec.readList(in), in.readInt(), in.readLong());
        if (move.expectedVersion() == Move.ANY_VERSION) {
            throw new IOException("a conditional move without a version");
        }
        return move;
    }

    private static void writePlacement(DataOutputStream out, long groupId, List<Member> hosts, int groupsPerHostMax)
            throws IOException {
        out.writeLong(groupId);
        MemberCodec.write(out, hosts);
        out.writeInt(groupsPerHostMax);
    }
}
