package dev.seaworthy.engine.catalog;

import dev.seaworthy.engine.core.Member;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Encodes members in the catalog's commands and snapshots. */
final class MemberCodec {
    private MemberCodec() {}

    static void write(DataOutputStream out, Member member) throws IOException {
        out.writeLong(member.nodeId());
        out.writeLong(member.diskId());
    }

    static void write(DataOutputStream out, List<Member> members) throws IOException {
        out.writeByte(members.size());
        for (Member member : members) {
            write(out, member);
        }
    }

    static Member read(DataInputStream in) throws IOException {
        return new Member(in.readLong(), in.readLong());
    }

    static List<Member> readList(DataInputStream in) throws IOException {
        List<Member> members = new ArrayList<>();
        for (int left = in.readUnsignedByte(); left > 0; left--) {
            members.add(read(in));
        }
        return members;
    }
}
