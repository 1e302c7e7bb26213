package dev.seaworthy.engine.group;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.seaworthy.engine.catalog.CatalogBatch;
import dev.seaworthy.engine.catalog.CatalogCommand;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.Message;
import dev.seaworthy.engine.wire.FrameCodec;
import dev.seaworthy.fuzz.Allocation;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.provider.MethodSource;

/** Fuzzes what hosts send each other. A bundle is either refused, or identical to the encoding of its content. */
@Tag("slow")
class BundleFuzzTest {
    private static final Member ONE = new Member(1, 11);
    private static final Member TWO = new Member(2, 22);

    static Stream<byte[]> bundles() {
        List<CatalogCommand> commands = List.of(
                new CatalogCommand.Create(1, List.of(ONE, TWO), 9),
                new CatalogCommand.Move(1, List.of(TWO), 9),
                new CatalogCommand.FinishMove(1, 2),
                new CatalogCommand.Delete(1));
        return Stream.<List<Bundle.Item>>of(
                        List.of(),
                        List.of(new Bundle.Frame(
                                7, 5, FrameCodec.encode(new Message.PreVoteReply(ONE, TWO, 5, true), 0))),
                        List.of(new Bundle.Resigned(7, 5), new Bundle.ResignedAck(8, 6), new Bundle.NotAMember(9, 4)),
                        List.of(new Bundle.CatalogRequest(new CatalogBatch(ONE, 1, 2, commands).encode())))
                .map(items -> new Bundle(1, 2, 3, 4, true, items).encode().array());
    }

    @MethodSource("bundles")
    @FuzzTest(maxDuration = "2m")
    void bundleIsRefusedOrIsTheEncodingOfItsContent(byte[] bytes) throws Exception {
        Allocation.bounded(bytes, () -> {
            Bundle bundle;
            try {
                bundle = Bundle.decode(ByteBuffer.wrap(bytes));
            } catch (IllegalArgumentException refused) {
                return;
            }
            assertEquals(ByteBuffer.wrap(bytes), bundle.encode());
        });
    }
}
