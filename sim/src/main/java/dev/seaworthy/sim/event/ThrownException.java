package dev.seaworthy.sim.event;

import java.util.List;
import java.util.Objects;

/**
 * An exception or error of the code under test.
 *
 * @param type its class
 * @param message its message in one line; empty if it has none
 * @param frames where it was thrown, innermost first: the class without its package, the method and the line
 * @param original with its whole stack and its causes; null if it was thrown in another process. Equality ignores it
 */
public record ThrownException(String type, String message, List<String> frames, Throwable original) {
    public ThrownException {
        frames = List.copyOf(frames);
    }

    public static ThrownException of(Throwable failure, List<String> frames) {
        return new ThrownException(
                failure.getClass().getName(),
                Stacks.oneLine(Objects.toString(failure.getMessage(), "")),
                frames,
                failure);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ThrownException it
                && type.equals(it.type)
                && message.equals(it.message)
                && frames.equals(it.frames);
    }

    @Override
    public int hashCode() {
        return Objects.hash(type, message, frames);
    }
}
