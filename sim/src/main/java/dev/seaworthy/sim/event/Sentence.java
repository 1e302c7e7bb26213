package dev.seaworthy.sim.event;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Words for people, together with the nodes, entries and terms that they name.
 *
 * @param words without a period
 * @param names what the words name, each once
 */
public record Sentence(String words, List<Ref> names) {
    /** What a {@link Ref} refers to. */
    public enum Kind {
        NODE,
        ENTRY,
        TERM
    }

    /**
     * A reference to a node, an entry or a term.
     *
     * @param number the node's number, the entry's index, or the term
     */
    public record Ref(Kind kind, long number) {}

    /** A part of a sentence that names something. */
    public record Name(String words, Ref ref) {
        /** For a member, the name of its machine. */
        public String machine() {
            return node(ref.number()).words();
        }

        @Override
        public String toString() {
            return words;
        }
    }

    public Sentence {
        names = List.copyOf(names);
    }

    /** A sentence from its parts, in order. Every {@link Name} or {@link Sentence} among them adds to the names. */
    public static Sentence of(Object... parts) {
        StringBuilder words = new StringBuilder();
        List<Ref> names = new ArrayList<>();
        for (Object part : parts) {
            words.append(part);
            if (part instanceof Name name && !names.contains(name.ref())) {
                names.add(name.ref());
            } else if (part instanceof Sentence sentence) {
                sentence.names.stream().filter(name -> !names.contains(name)).forEach(names::add);
            }
        }
        return new Sentence(words.toString(), names);
    }

    /** Names a node: {@code n2}. */
    public static Name node(long node) {
        return new Name("n" + node, new Ref(Kind.NODE, node));
    }

    /** Names a term: {@code term 3}. */
    public static Name term(long term) {
        return new Name("term " + term, new Ref(Kind.TERM, term));
    }

    /** Names an entry: {@code entry 5}. */
    public static Name entry(long index) {
        return new Name("entry " + index, new Ref(Kind.ENTRY, index));
    }

    /** Names an entry by its index: {@code index 5}. */
    public static Name index(long index) {
        return new Name("index " + index, new Ref(Kind.ENTRY, index));
    }

    /** Names an entry by its bare index, as in "entries up to 5". */
    public static Name number(long index) {
        return new Name(String.valueOf(index), new Ref(Kind.ENTRY, index));
    }

    /** Cuts a text that has more characters, and ends it with an ellipsis. */
    public static String truncate(String text, int charsMax) {
        return text.length() <= charsMax ? text : text.substring(0, charsMax - 1) + "…";
    }

    /** The name of a constant in lower case, with spaces between its words. */
    public static String spaced(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    @Override
    public String toString() {
        return words;
    }
}
