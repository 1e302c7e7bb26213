package dev.seaworthy.node.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.node.transport.Handshake.Hello;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import org.junit.jupiter.api.Test;

/** Tests the address that a member advertises, and the founders of its cluster. */
class HandshakeTest {
    /** A hello as release 0.1.0 sends it, without the zeros at its end. */
    private static final String OF_RELEASE_0_1_0 = "53454150454552000002000f000000000000002a"
            + "0000000000000001000000000000000b00000000000000020000000000000016" + "094c0b6578616d706c652e6f7267";

    private static final Member TWO = new Member(2, 22);

    private static Hello hello(String host) {
        Identity one = new Identity(42, new Member(1, 11), 15);
        return new Hello(Handshake.VERSION, one, TWO, new HostPort(host, 2380));
    }

    @Test
    void advertisedAddressSurvivesARoundTrip() {
        for (String host : new String[] {"example.org", "10.0.0.1", "fe80::1%eth0", "x".repeat(253)}) {
            assertEquals(hello(host), Hello.decode(hello(host).encode()));
        }
    }

    @Test
    void aNameThatDoesNotFitIsLeftOut() {
        assertNull(Hello.decode(hello("x".repeat(254)).encode()).address());
        assertNull(Hello.decode(hello("bücher.example").encode()).address());
    }

    @Test
    void nameWithInvalidBytesIsRefused() {
        for (int strange : new int[] {0, ' ', 0x7F, 0x80, 0xFF}) {
            ByteBuf said = hello("example.org").encode();
            said.setByte(Handshake.HEAD_BYTES + 3 + 4, strange);
            String refused = assertThrows(IllegalArgumentException.class, () -> Hello.decode(said))
                    .getMessage();
            assertTrue(refused.contains("a host's name"), refused);
        }
    }

    @Test
    void foundersTakeTheLastBytesOfTheHelloOfRelease010() {
        ByteBuf released = Unpooled.buffer(Handshake.HELLO_BYTES)
                .writeBytes(ByteBufUtil.decodeHexDump(OF_RELEASE_0_1_0))
                .writeZero(Handshake.HELLO_BYTES - OF_RELEASE_0_1_0.length() / 2);
        assertEquals(released, hello("example.org").encode());
        assertEquals(hello("example.org"), Hello.decode(released.copy()));
        released.setByte(299, 1).setLong(300, 0x1234_5678_9ABC_DEF0L);
        assertEquals(released, founded("example.org", 0x1234_5678_9ABC_DEF0L).encode());
    }

    @Test
    void foundersArriveUnlessTheNameNeedsTheirPlace() {
        for (String host : new String[] {"example.org", "x".repeat(244)}) {
            assertEquals(founded(host, -7), Hello.decode(founded(host, -7).encode()));
        }
        assertEquals(
                hello("x".repeat(245)),
                Hello.decode(founded("x".repeat(245), -7).encode()));
    }

    private static Hello founded(String host, long founders) {
        Hello plain = hello(host);
        return new Hello(plain.version(), plain.from(), plain.to(), plain.address(), true, founders, null);
    }
}
