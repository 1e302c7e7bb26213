package dev.seaworthy.junit;

import java.nio.charset.Charset;
import java.util.Map;

/** Keeps a failure readable in a console without UTF-8, where build tools print "?" for a character that it lacks. */
final class ConsoleText {
    /** The symbols in the texts of the checker and the simulator. */
    private static final Map<String, String> ASCII = Map.of("→", "->", "…", "...", "“", "\"", "”", "\"");

    private ConsoleText() {}

    static String of(String text) {
        String name = System.getProperty("native.encoding");
        return Charset.isSupported(name) ? of(text, Charset.forName(name)) : text;
    }

    static String of(String text, Charset console) {
        String readable = text;
        for (String symbol : ASCII.keySet()) {
            readable = console.newEncoder().canEncode(symbol) ? readable : readable.replace(symbol, ASCII.get(symbol));
        }
        return readable;
    }
}
