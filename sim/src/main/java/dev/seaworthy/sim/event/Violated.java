package dev.seaworthy.sim.event;

import java.util.List;

/**
 * A property is found broken.
 *
 * @param property its stable name, such as {@code ElectionSafety}
 * @param code the stable name of the failure; empty if the property identifies it fully, or if only the story
 *     distinguishes failures
 * @param story what happened, in one sentence
 * @param thrown what the code under test threw; null if it threw nothing
 */
public record Violated(String property, String code, Sentence story, ThrownException thrown) implements RunEvent {
    /** The indexes of the entries that the story names. */
    public List<Long> entries() {
        return story.names().stream()
                .filter(name -> name.kind() == Sentence.Kind.ENTRY)
                .map(Sentence.Ref::number)
                .toList();
    }

    @Override
    public String place() {
        return "oracle";
    }

    @Override
    public String line() {
        return property + " is violated: " + story;
    }
}
