package dev.seaworthy.node.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.fuzz.Allocation;
import dev.seaworthy.node.transport.Handshake.Answer;
import dev.seaworthy.node.transport.Handshake.Hello;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.provider.MethodSource;

/** Fuzzes the first bytes of a connection, which are either a valid handshake message or refused. */
@Tag("slow")
class HandshakeFuzzTest {
    static Stream<byte[]> greetings() {
        Identity one = new Identity(42, new Member(1, 11), 15);
        Member two = new Member(2, 22);
        return Stream.of(
                        new Hello(Handshake.VERSION, one, two, new HostPort("example.org", 2380)).encode(),
                        new Hello(Handshake.VERSION, one, two, null).encode(),
                        new Hello(Handshake.VERSION + 1, one, two, null).encode(),
                        new Answer(Handshake.VERSION, HelloReply.WELCOME, one).encode())
                .map(ByteBufUtil::getBytes);
    }

    @MethodSource("greetings")
    @FuzzTest(maxDuration = "2m")
    void arbitraryHandshakeIsParsedOrRefused(byte[] bytes) throws Exception {
        Allocation.bounded(bytes, () -> {
            hello(bytes);
            if (bytes.length >= Handshake.ANSWER_BYTES) {
                answer(Arrays.copyOf(bytes, Handshake.ANSWER_BYTES));
            }
        });
    }

    /** Decodes a hello as a connection does, once enough bytes are available. */
    private static void hello(byte[] bytes) {
        ByteBuf in = Unpooled.wrappedBuffer(bytes);
        try {
            if (bytes.length >= Handshake.HEAD_BYTES && bytes.length >= Hello.bytes(in)) {
                Hello hello = Hello.decode(in);
                if (hello.version() == Handshake.VERSION) {
                    assertEquals(hello, Hello.decode(hello.encode()));
                }
            }
        } catch (IllegalArgumentException refused) {
            assertNotNull(refused.getMessage());
        }
    }

    private static void answer(byte[] bytes) {
        try {
            Answer answer = Answer.decode(Unpooled.wrappedBuffer(bytes));
            assertEquals(answer, Answer.decode(answer.encode()));
        } catch (IllegalArgumentException refused) {
            assertNotNull(refused.getMessage());
        }
    }
}
