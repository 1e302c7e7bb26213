package dev.seaworthy.node.transport;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.host.InitialMembersDigest;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;

/**
 * The first bytes in each direction of a connection: big-endian and of fixed size, so that neither side waits for more.
 *
 * <pre>
 *  Hello, by the side that connects: 308 bytes
 *    magic 8 ("SEAPEER\0"), version 2, capabilities 2, cluster id 8,
 *    from: node id 8, disk id 8; to: node id 8, disk id 8
 *    where it listens itself: port 2, size of the host's name 1, the name in 253 bytes of ASCII, zeros behind it
 *    if the name leaves them free, the last 9 of these bytes are: whether it leads 1, digest of the founders 8
 *   likewise the 16 bytes before those: the IP address at which it listens, as IPv6; zeros for all addresses
 *  Answer, by the side that listens: 37 bytes
 *    magic 8, version 2, capabilities 2, verdict 1, cluster id 8, node id 8, disk id 8
 * </pre>
 *
 * <p>The first release of version 2 ignores the bytes behind the name, and writes zeros, which stand for unknown
 * founders.
 *
 * <p>A node without data sends only the head of a hello, with the version {@link #FORMATION_QUERY}. A running member of
 * any release refuses that with an answer, which has its cluster id. Another node without data answers with the verdict
 * {@link HelloReply#FORMING} and the cluster id that it has promised, followed by the digest of its member list, 8.
 *
 * <p>A node that asks to join sends a whole hello with the version {@link #JOIN_QUERY}, its disk id and its address. An
 * answer with the verdict {@link HelloReply#WELCOME} is followed by the caller's node id, 8.
 */
final class Handshake {
    static final long MAGIC = 0x5345_4150_4545_5200L;
    static final int VERSION = 2;
    /** In place of the version: the caller asks only for the state of the other side. */
    static final int FORMATION_QUERY = 0x8001;
    /** In place of the version: the caller asks to become the member that was added with its address. */
    static final int JOIN_QUERY = 0x8002;

    static final int MAGIC_BYTES = Long.BYTES;
    private static final int MEMBER_BYTES = 2 * Long.BYTES;
    /** The part of the hello that all versions share, so that each version can report to another why it is refused. */
    static final int HEAD_BYTES = MAGIC_BYTES + 2 + 2 + Long.BYTES + 2 * MEMBER_BYTES;
    /** The maximum length of a host name. */
    private static final int HOST_BYTES = 253;
    /** The size of the founders field, which follows the host name if the name leaves enough space. */
    private static final int FOUNDERS_BYTES = 1 + Long.BYTES;

    private static final int IP_BYTES = 16;
    /** The longest host name that leaves space for the IP address. */
    private static final int HOST_WITH_IP_BYTES = HOST_BYTES - FOUNDERS_BYTES - IP_BYTES;

    static final int HELLO_BYTES = HEAD_BYTES + 2 + 1 + HOST_BYTES;
    static final int ANSWER_BYTES = MAGIC_BYTES + 2 + 2 + 1 + Long.BYTES + MEMBER_BYTES;

    private Handshake() {}

    /**
     * Sent by the connecting side.
     *
     * @param version the version of this protocol
     * @param from the identity of the sender
     * @param to the member it expects on the other side
     * @param address where the other side can connect to the sender, or null if not given
     * @param leads whether the sender leads its cluster; false if its founders are unknown
     * @param founders the digest of the members that the sender's cluster began with, or
     *     {@link InitialMembersDigest#UNKNOWN}
     * @param listenIp the IP address at which the sender listens; null for all, or if not given
     */
    record Hello(
            int version,
            Identity from,
            Member to,
            HostPort address,
            boolean leads,
            long founders,
            InetAddress listenIp) {

        /** A hello of a node that does not know its founders. */
        Hello(int version, Identity from, Member to, HostPort address) {
            this(version, from, to, address, false, InitialMembersDigest.UNKNOWN, null);
        }

        ByteBuf encode() {
            ByteBuf out = Unpooled.buffer(HELLO_BYTES);
            out.writeLong(MAGIC).writeShort(version).writeShort(from.capabilities());
            out.writeLong(from.clusterId());
            write(out, from.member());
            write(out, to);
            writeAddress(out, address);
            if (founders != InitialMembersDigest.UNKNOWN
                    && out.getUnsignedByte(HEAD_BYTES + 2) <= HOST_BYTES - FOUNDERS_BYTES) {
                out.setBoolean(HELLO_BYTES - FOUNDERS_BYTES, leads).setLong(HELLO_BYTES - Long.BYTES, founders);
            }
            if (listenIp != null && out.getUnsignedByte(HEAD_BYTES + 2) <= HOST_WITH_IP_BYTES) {
                byte[] ip = listenIp.getAddress();
                int at = HELLO_BYTES - FOUNDERS_BYTES - ip.length;
                out.setBytes(at, ip);
                if (ip.length < IP_BYTES) {
                    // RFC 4291: an IPv4-mapped address.
                    out.setShort(at - Short.BYTES, 0xffff);
                }
            }
            return out;
        }

        /** The size of the hello at the reader index; its magic and version must be readable. */
        static int bytes(ByteBuf in) {
            return hasBody(in.getUnsignedShort(in.readerIndex() + MAGIC_BYTES)) ? HELLO_BYTES : HEAD_BYTES;
        }

        /**
         * Reads {@link #bytes} bytes from the buffer. Of another version's hello, only the head is read.
         *
         * @throws IllegalArgumentException if they are not a valid hello
         */
        static Hello decode(ByteBuf in) {
            requireMagic(in.readLong());
            int version = in.readUnsignedShort();
            int capabilities = in.readUnsignedShort();
            long cluster = in.readLong();
            Identity from = new Identity(cluster, member(in), capabilities);
            Member to = member(in);
            if (!hasBody(version)) {
                return new Hello(version, from, to, null);
            }
            boolean hasFounders = in.getUnsignedByte(in.readerIndex() + 2) <= HOST_BYTES - FOUNDERS_BYTES;
            boolean hasIp = in.getUnsignedByte(in.readerIndex() + 2) <= HOST_WITH_IP_BYTES;
            HostPort address = readAddress(in);
            int end = in.readerIndex();
            long founders = hasFounders ? in.getLong(end - Long.BYTES) : InitialMembersDigest.UNKNOWN;
            boolean leads = founders != InitialMembersDigest.UNKNOWN && in.getByte(end - FOUNDERS_BYTES) == 1;
            InetAddress listenIp = hasIp ? ipAt(in, end - FOUNDERS_BYTES - IP_BYTES) : null;
            return new Hello(version, from, to, address, leads, founders, listenIp);
        }
    }

    /** The listening side's reply: its verdict and its identity. */
    record Answer(int version, HelloReply verdict, Identity from) {
        ByteBuf encode() {
            ByteBuf out = Unpooled.buffer(ANSWER_BYTES);
            out.writeLong(MAGIC).writeShort(version).writeShort(from.capabilities());
            out.writeByte(verdict.code());
            out.writeLong(from.clusterId());
            write(out, from.member());
            return out;
        }

        /**
         * Reads {@link #ANSWER_BYTES} bytes from the buffer.
         *
         * @throws IllegalArgumentException if they are not a valid answer
         */
        static Answer decode(ByteBuf in) {
            requireMagic(in.readLong());
            int version = in.readUnsignedShort();
            int capabilities = in.readUnsignedShort();
            HelloReply verdict = HelloReply.of(in.readUnsignedByte());
            long cluster = in.readLong();
            return new Answer(version, verdict, new Identity(cluster, member(in), capabilities));
        }
    }

    /** @throws IllegalArgumentException if the stream begins with anything else */
    static void requireMagic(long magic) {
        if (magic != MAGIC) {
            throw new IllegalArgumentException("the stream begins with " + Long.toHexString(magic));
        }
    }

    private static boolean hasBody(int version) {
        return version == VERSION || version == JOIN_QUERY;
    }

    /** Writes no address if the name does not fit: no real host has such a name. */
    private static void writeAddress(ByteBuf out, HostPort address) {
        byte[] host = address == null ? new byte[0] : address.host().getBytes(StandardCharsets.UTF_8);
        if (host.length > HOST_BYTES || !isAscii(host, host.length)) {
            host = new byte[0];
        }
        out.writeShort(host.length == 0 ? 0 : address.port()).writeByte(host.length);
        out.writeBytes(host).writeZero(HOST_BYTES - host.length);
    }

    private static boolean isAscii(byte[] host, int size) {
        for (int i = 0; i < size; i++) {
            if (host[i] <= ' ' || host[i] > '~') {
                return false;
            }
        }
        return true;
    }

    private static HostPort readAddress(ByteBuf in) {
        int port = in.readUnsignedShort();
        int size = in.readUnsignedByte();
        byte[] host = new byte[HOST_BYTES];
        in.readBytes(host);
        if (size == 0 || port == 0) {
            return null;
        }
        if (size > HOST_BYTES) {
            throw new IllegalArgumentException("a host's name of " + size + " bytes");
        }
        if (!isAscii(host, size)) {
            throw new IllegalArgumentException("a host's name with bytes that are no visible ASCII");
        }
        return new HostPort(new String(host, 0, size, StandardCharsets.US_ASCII), port);
    }

    private static InetAddress ipAt(ByteBuf in, int index) {
        try {
            InetAddress ip = InetAddress.getByAddress(ByteBufUtil.getBytes(in, index, IP_BYTES));
            return ip.isAnyLocalAddress() ? null : ip;
        } catch (UnknownHostException wrongLength) {
            throw new AssertionError(wrongLength);
        }
    }

    private static void write(ByteBuf out, Member member) {
        out.writeLong(member.nodeId()).writeLong(member.diskId());
    }

    private static Member member(ByteBuf in) {
        return new Member(in.readLong(), in.readLong());
    }
}
