package dev.seaworthy.zoo;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** One change of a {@link ZooPatch}: a text in the source of a class, and the text that takes its place. */
public record Replacement(String className, String oldText, String newText) {
    private static final Pattern TOKEN = Pattern.compile("(\\w+)|\\S");

    /** Adds a line of a patch, which begins with {@code -}, {@code +} or a space. */
    Replacement with(String line) {
        String text = line.substring(1) + "\n";
        return new Replacement(
                className,
                line.startsWith("+") ? oldText : oldText + text,
                line.startsWith("-") ? newText : newText + text);
    }

    /** For each occurrence of the old text, the source with that occurrence replaced. */
    List<String> results(String source) {
        Matcher old = Pattern.compile(TOKEN.matcher(oldText)
                        .results()
                        .map(token ->
                                token.group(1) == null ? Pattern.quote(token.group()) : "\\b" + token.group() + "\\b")
                        .collect(Collectors.joining("\\s*")))
                .matcher(source);
        // Otherwise a comment would swallow the rest of the source's line.
        String end = newText.lines().reduce("", (_, last) -> last).contains("//") ? "\n" : "";
        List<String> results = new ArrayList<>();
        for (int from = 0; old.find(from); from = old.start() + 1) {
            results.add(source.substring(0, old.start()) + newText.strip() + end + source.substring(old.end()));
        }
        return results;
    }
}
