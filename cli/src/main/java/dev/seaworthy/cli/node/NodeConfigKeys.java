package dev.seaworthy.cli.node;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** What the options of {@code seaworthy node} are called in its configuration file and in its environment. */
final class NodeConfigKeys {
    /** The prefix of every environment variable for a node; an unknown one is refused. */
    static final String PREFIX = "SEAWORTHY_NODE_";

    /** How the configuration file itself is named: not in the file. */
    static final String CONFIG = "config";

    /** Options for a launching process or for interactive use: accepted neither in the file nor in the environment. */
    private static final Set<String> COMMAND_LINE_ONLY = Set.of("stop-at-end-of-input", "help", "version");

    private NodeConfigKeys() {}

    /** The keys of the configuration file, in the order of the options. */
    static List<String> inFile() {
        List<String> keys = new ArrayList<>();
        for (OptionSpec option :
                CommandSpec.forAnnotatedObject(new NodeCommand()).options()) {
            String key = keyOf(option);
            if (isInFile(key)) {
                keys.add(key);
            }
        }
        return keys;
    }

    /** The keys that etcd has as flags with the same meaning: all options of {@link ApiFlags}. */
    static Set<String> sharedWithEtcd() {
        return CommandSpec.forAnnotatedObject(new ApiFlags()).options().stream()
                .map(NodeConfigKeys::keyOf)
                .collect(Collectors.toUnmodifiableSet());
    }

    static boolean isInFile(String key) {
        return isInEnvironment(key) && !key.equals(CONFIG);
    }

    static boolean isInEnvironment(String key) {
        return !COMMAND_LINE_ONLY.contains(key);
    }

    /** The option without its dashes. */
    static String keyOf(OptionSpec option) {
        return option.longestName().replaceFirst("^--", "");
    }

    /** The variable that stands for an option. */
    static String variableOf(String key) {
        return PREFIX + key.toUpperCase(Locale.ROOT).replace('-', '_');
    }

    /** The variable with a default of a package, such as the image, which every other setting overrides. */
    static String defaultVariableOf(String key) {
        return variableOf("default-" + key);
    }

    /** The known name that takes the fewest changes of letters to become this one; what a slip was meant to be. */
    static String nearest(String unknown, List<String> known) {
        return known.stream()
                .min(Comparator.comparingInt(it -> editDistance(unknown, it)))
                .orElse("");
    }

    /** How many letters have to be put in, left out or exchanged. */
    private static int editDistance(String from, String to) {
        int[] row = new int[to.length() + 1];
        for (int column = 0; column <= to.length(); column++) {
            row[column] = column;
        }
        for (int line = 1; line <= from.length(); line++) {
            int diagonal = row[0];
            row[0] = line;
            for (int column = 1; column <= to.length(); column++) {
                int exchanged = diagonal + (from.charAt(line - 1) == to.charAt(column - 1) ? 0 : 1);
                diagonal = row[column];
                row[column] = Math.min(exchanged, 1 + Math.min(row[column], row[column - 1]));
            }
        }
        return row[to.length()];
    }
}
