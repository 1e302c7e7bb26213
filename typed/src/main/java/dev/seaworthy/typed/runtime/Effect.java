package dev.seaworthy.typed.runtime;

import dev.seaworthy.engine.machine.CommandContext;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/** What a transaction asks of the engine when it commits. */
public sealed interface Effect {
    void applyTo(CommandContext context);

    record Schedule(String timerId, Duration delay) implements Effect {
        @Override
        public void applyTo(CommandContext context) {
            context.schedule(timerId, delay);
        }
    }

    record Cancel(String timerId) implements Effect {
        @Override
        public void applyTo(CommandContext context) {
            context.cancel(timerId);
        }
    }

    /** @param event its JSON */
    record Publish(String topic, String event) implements Effect {
        @Override
        public void applyTo(CommandContext context) {
            context.publish(topic, event.getBytes(StandardCharsets.UTF_8));
        }
    }
}
