package dev.seaworthy.typed.runtime;

import dev.seaworthy.engine.entry.Encodable;
import dev.seaworthy.engine.machine.CommandContext;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/** What a transaction asks of the engine when it commits. */
public sealed interface Effect extends Encodable {
    void applyTo(CommandContext context);

    /** The timer that it changes; null if there is none. */
    String timerId();

    /** Reads what {@link #writeTo} has written. */
    static Effect read(DataInputStream in) throws IOException {
        byte tag = in.readByte();
        String name = Encodable.readString(in);
        return switch (tag) {
            case 'S' -> new Schedule(name, Duration.ofSeconds(in.readLong(), in.readInt()));
            case 'C' -> new Cancel(name);
            case 'P' -> new Publish(name, new String(Encodable.readBytes(in), StandardCharsets.UTF_8));
            default -> throw new IOException("an outcome has the unknown effect " + tag);
        };
    }

    record Schedule(String timerId, Duration delay) implements Effect {
        @Override
        public void applyTo(CommandContext context) {
            context.schedule(timerId, delay);
        }

        @Override
        public void writeTo(DataOutputStream out) throws IOException {
            out.writeByte('S');
            Encodable.writeString(out, timerId);
            out.writeLong(delay.getSeconds());
            out.writeInt(delay.getNano());
        }
    }

    record Cancel(String timerId) implements Effect {
        @Override
        public void applyTo(CommandContext context) {
            context.cancel(timerId);
        }

        @Override
        public void writeTo(DataOutputStream out) throws IOException {
            out.writeByte('C');
            Encodable.writeString(out, timerId);
        }
    }

    /** @param event its JSON */
    record Publish(String topic, String event) implements Effect {
        @Override
        public void applyTo(CommandContext context) {
            context.publish(topic, event.getBytes(StandardCharsets.UTF_8));
        }

        @Override
        public String timerId() {
            return null;
        }

        @Override
        public void writeTo(DataOutputStream out) throws IOException {
            out.writeByte('P');
            Encodable.writeString(out, topic);
            Encodable.writeBytes(out, event.getBytes(StandardCharsets.UTF_8));
        }
    }
}
