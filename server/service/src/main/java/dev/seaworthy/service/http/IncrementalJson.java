package dev.seaworthy.service.http;

import com.fasterxml.jackson.core.JsonGenerator;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Encodes an incremental response as the text that {@link GatewayJson} would write for the whole message. */
final class IncrementalJson implements IncrementalResponse {
    private final Function<ByteBuf, CompletableFuture<Void>> client;
    private final JsonGenerator json;
    private final ByteArrayOutputStream encoded = new ByteArrayOutputStream();

    /** @param client sends a part of the text */
    IncrementalJson(Function<ByteBuf, CompletableFuture<Void>> client) {
        this.client = client;
        json = GatewayJson.generator(encoded);
        write(JsonGenerator::writeStartObject);
    }

    @Override
    public void append(Message part) {
        write(out -> {
            for (Map.Entry<FieldDescriptor, Object> set : part.getAllFields().entrySet()) {
                FieldDescriptor field = set.getKey();
                beginField(field);
                for (Object value : field.isRepeated() ? (List<?>) set.getValue() : List.of(set.getValue())) {
                    GatewayJson.write(field, value, out);
                }
            }
        });
    }

    @Override
    public void beginMessage(FieldDescriptor field, int bytes) {
        write(out -> {
            beginField(field);
            out.writeStartObject();
        });
    }

    /** Leaves the array of a repeated field open, because the next part may continue it. */
    private void beginField(FieldDescriptor field) throws IOException {
        if (json.getOutputContext().inArray()
                && field.getName().equals(json.getOutputContext().getParent().getCurrentName())) {
            return;
        }
        endArray();
        json.writeFieldName(field.getName());
        if (field.isRepeated()) {
            json.writeStartArray();
        }
    }

    private void endArray() throws IOException {
        if (json.getOutputContext().inArray()) {
            json.writeEndArray();
        }
    }

    @Override
    public void endMessage() {
        write(out -> {
            endArray();
            out.writeEndObject();
        });
    }

    @Override
    public CompletableFuture<Void> flush() {
        write(JsonGenerator::flush);
        ByteBuf part = Unpooled.wrappedBuffer(encoded.toByteArray());
        encoded.reset();
        return client.apply(part);
    }

    private void write(GatewayJson.ValueWriter step) {
        try {
            step.to(json);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }
}
