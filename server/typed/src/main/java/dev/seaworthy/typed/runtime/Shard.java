package dev.seaworthy.typed.runtime;

import dev.seaworthy.client.KeyRouter;
import dev.seaworthy.typed.codec.InvalidValueException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The place of a group in a service that is divided by key. It is stored as {@code 3/16}, followed by the tables, each
 * after a space.
 *
 * @param routedTables those that a change of the number of groups has divided. A row that is written to another group
 *     than that of its key would not be found again
 */
public record Shard(long groupId, int groups, List<String> routedTables) {
    /** Its row without a name is the shard. The others are the {@linkplain KeyGuard#record separations}, by method. */
    static final TableFormat<String, String> TABLE = TableFormat.own("#shard", String.class);

    static final byte[] KEY = TABLE.encodeKey("");

    private static final Pattern FORM = Pattern.compile("([1-9]\\d{0,8})/([1-9]\\d{0,8})");

    public Shard(long groupId, int groups) {
        this(groupId, groups, List.of());
    }

    /** @throws InvalidValueException unless the text is a result of {@link #name} */
    static Shard parse(String name) {
        Matcher parts = FORM.matcher(name);
        if (!parts.matches() || Integer.parseInt(parts.group(1)) > Integer.parseInt(parts.group(2))) {
            throw new InvalidValueException("must be a group and the number of groups, such as 3/16").in("the shard");
        }
        return new Shard(Integer.parseInt(parts.group(1)), Integer.parseInt(parts.group(2)));
    }

    /** Null for null. */
    static Shard decode(byte[] row) {
        if (row == null) {
            return null;
        }
        List<String> words = List.of(new String(row, StandardCharsets.US_ASCII).split(" ", -1));
        Shard place = parse(words.getFirst());
        return new Shard(place.groupId, place.groups, words.subList(1, words.size()));
    }

    byte[] encode() {
        return (name() + " " + String.join(" ", routedTables)).strip().getBytes(StandardCharsets.US_ASCII);
    }

    String name() {
        return groupId + "/" + groups;
    }

    long groupOf(String key) {
        return new KeyRouter(groups).groupOf(key);
    }

    boolean owns(String key) {
        return groupOf(key) == groupId;
    }

    @Override
    public String toString() {
        return "group " + groupId + " of " + groups;
    }
}
