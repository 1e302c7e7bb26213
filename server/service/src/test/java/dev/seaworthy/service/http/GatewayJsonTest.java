package dev.seaworthy.service.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.JsonFactory;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import dev.seaworthy.etcd.RangeRequest;
import dev.seaworthy.etcd.TxnRequest;
import io.netty.buffer.ByteBufInputStream;
import io.netty.buffer.ByteBufUtil;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import org.junit.jupiter.api.Test;

class GatewayJsonTest {
    private static final JsonFactory PARSERS = GatewayJson.factory(MessageLimits.DEFAULT);

    private static <M extends Message> List<M> read(String text, M form) throws IOException {
        return GatewayJson.read(PARSERS, new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)), form);
    }

    @Tag("slow")
    @Property
    void jsonSurvivesARoundTrip(@ForAll long seed) throws IOException {
        Random random = new Random(seed);
        List<Descriptor> types = TxnRequest.getDescriptor().getFile().getMessageTypes();
        DynamicMessage message = random(types.get(random.nextInt(types.size())), random, 5);
        ByteBufInputStream text = new ByteBufInputStream(GatewayJson.of(message));
        assertEquals(
                List.of(message),
                GatewayJson.read(PARSERS, text, DynamicMessage.getDefaultInstance(message.getDescriptorForType())));
    }

    @Property
    void anyInputIsParsedOrRefused(@ForAll long seed) {
        Random random = new Random(seed);
        byte[] text = ByteBufUtil.getBytes(GatewayJson.of(random(TxnRequest.getDescriptor(), random, 5)));
        for (int i = 0; i < 3; i++) {
            text[random.nextInt(text.length)] = (byte) "{}[],:\"0x\\".charAt(random.nextInt(10));
        }
        try {
            GatewayJson.read(PARSERS, new ByteArrayInputStream(text), TxnRequest.getDefaultInstance());
        } catch (IOException refusal) {
            assertNotNull(refusal.getMessage());
        }
    }

    private static DynamicMessage random(Descriptor type, Random random, int depth) {
        DynamicMessage.Builder message = DynamicMessage.newBuilder(type);
        for (FieldDescriptor field : type.getFields()) {
            boolean inner = field.getJavaType() == FieldDescriptor.JavaType.MESSAGE;
            int values = inner && depth == 0 ? 0 : random.nextInt(field.isRepeated() ? 3 : 2);
            for (int i = 0; i < values; i++) {
                Object value = value(field, random, depth);
                if (field.isRepeated()) {
                    message.addRepeatedField(field, value);
                } else {
                    message.setField(field, value);
                }
            }
        }
        return message.build();
    }

    private static Object value(FieldDescriptor field, Random random, int depth) {
        return switch (field.getJavaType()) {
            case LONG -> random.nextLong();
            case INT -> random.nextInt();
            case BOOLEAN -> random.nextBoolean();
            case STRING -> "\"<\u00e4\n" + random.nextInt();
            case BYTE_STRING -> {
                byte[] bytes = new byte[random.nextInt(10)];
                random.nextBytes(bytes);
                yield ByteString.copyFrom(bytes);
            }
            case ENUM ->
                field.getEnumType()
                        .getValues()
                        .get(random.nextInt(field.getEnumType().getValues().size()));
            case MESSAGE -> random(field.getMessageType(), random, depth - 1);
            default -> throw new AssertionError(field);
        };
    }

    @Test
    void unknownFieldsAndNullsAreIgnored() throws IOException {
        RangeRequest request = RangeRequest.newBuilder().setLimit(5).build();
        assertEquals(
                List.of(request, request),
                read("{\"new\":{\"a\":[1,{}]},\"key\":null,\"limit\":5}\n{\"limit\":\"5\"}", request));
    }

    @Test
    void allSpellingsOfProtobufsJsonMappingAreRead() throws IOException {
        RangeRequest request = RangeRequest.newBuilder()
                .setKey(ByteString.fromHex("fbff"))
                .setLimit(120)
                .setSortOrder(RangeRequest.SortOrder.ASCEND)
                .build();
        for (String key : List.of("+/8=", "+/8", "-_8=", "-_8", "+/8=\\n")) {
            for (String limit : List.of("120", "120.0", "1.2e2", "\"12E+1\"", "1200e-1")) {
                String text = "{\"key\":\"" + key + "\",\"limit\":" + limit + ",\"sort_order\":\"1\"}";
                assertEquals(List.of(request), read(text, request), text);
            }
        }
        for (String field : List.of("\"key\":\"Y\"", "\"limit\":1e19", "\"limit\":1e999999999", "\"limit\":12e-1")) {
            assertThrows(IOException.class, () -> read("{" + field + "}", request), field);
        }
    }

    @Test
    void transactionsAreNestedAsDeeplyAsGrpcTakesThem() throws IOException {
        String inner = "{\"success\":[{\"request_txn\":";
        String outer = "}]}";
        TxnRequest form = TxnRequest.getDefaultInstance();
        assertEquals(1, read(inner.repeat(49) + "{}" + outer.repeat(49), form).size());
        IOException refusal =
                assertThrows(IOException.class, () -> read(inner.repeat(99_999) + "{}" + outer.repeat(99_999), form));
        assertTrue(refusal.getMessage().contains("nesting depth (151) exceeds"), refusal::getMessage);
    }

    @Test
    void errorsDoNotMentionTheSettingsOfTheParser() {
        RangeRequest form = RangeRequest.getDefaultInstance();
        List<String> texts = List.of(
                "{/* c */}", "{\"limit\":NaN}", "{\"limit\":+1}", "{\"x\":[}", "]", "{\"x\":" + "[".repeat(200));
        for (String text : texts) {
            String message =
                    assertThrows(IOException.class, () -> read(text, form)).getMessage();
            assertFalse(message.matches("(?s).*(Feature|`|Source).*"), message);
        }
    }

    @Test
    void manyEmptyMessagesAreRefusedBeforeTheyFillTheMemory() {
        RangeRequest form = RangeRequest.getDefaultInstance();
        IOException refusal = assertThrows(IOException.class, () -> read("{}".repeat(100_000), form));
        assertTrue(refusal.getMessage().contains("Token count"), refusal::getMessage);
    }
}
