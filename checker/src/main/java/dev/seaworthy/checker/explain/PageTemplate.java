package dev.seaworthy.checker.explain;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jetbrains.annotations.ApiStatus;

/** Fills in HTML templates. Stateless. */
@ApiStatus.Internal
public final class PageTemplate {
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{\\{(.*?)}}", Pattern.DOTALL);

    private PageTemplate() {}

    /** Reads a resource in the package of this class. */
    public static String resource(Class<?> neighbour, String name) {
        try (InputStream in = neighbour.getResourceAsStream(name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + name, e);
        }
    }

    /**
     * Replaces each {@code {{name}}} in the template with the part of that name. Inserted text is not expanded again.
     *
     * @throws IllegalArgumentException if there is no such part
     */
    public static String fill(String template, Map<String, String> parts) {
        return PLACEHOLDER.matcher(template).replaceAll(placeholder -> {
            String part = parts.get(placeholder.group(1));
            if (part == null) {
                throw new IllegalArgumentException("the page asks for " + placeholder.group(1));
            }
            return Matcher.quoteReplacement(part);
        });
    }

    /** Escapes text for use in HTML, between tags or in a quoted attribute. Control characters are spelled out. */
    public static String escape(String raw) {
        return ControlCharacters.spelledOut(raw, "\n\t")
                .replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;")
                .replace("'", "&#39;");
    }

    /** The hash by which a content security policy allows an element with exactly this text. */
    public static String hash(String text) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
            return "sha256-" + Base64.getEncoder().encodeToString(digest);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has SHA-256", e);
        }
    }
}
