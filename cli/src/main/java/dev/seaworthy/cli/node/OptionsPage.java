package dev.seaworthy.cli.node;

import java.util.Comparator;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * The reference page of the options of {@code seaworthy node}, in Markdown, out of the options themselves. What a
 * description says after {@value #DEFAULT} is the default, and {@value #NEEDED} at its end means that there is none.
 */
final class OptionsPage {
    static final String DEFAULT = "; default: ";
    static final String NEEDED = "; required.";

    private static final List<String> EVERYWHERE = List.of("help", "version");

    private static final String HEAD = """
            # Options of a node

            This page is the output of `seaworthy options`. A node also accepts [etcd's flags](etcd-flags.md).

            The option `--tls-key` is also the variable `SEAWORTHY_NODE_TLS_KEY`, and the key `tls-key` in the
            configuration file. The others follow this pattern, except `--config` in the file and
            `--stop-at-end-of-input`. The command line overrides the environment, which overrides the file.

            - In the file and in the environment, options without a value are set with `true` or `false`.
            - Relative paths in the file are relative to its folder.
            - An empty variable counts as not set. A key without a value, an unknown key, and an unknown
              `SEAWORTHY_NODE_*` variable are errors.

            """;

    private OptionsPage() {}

    static String text() {
        StringBuilder page = new StringBuilder(HEAD);
        page.append("| option | default | meaning |\n|---|---|---|\n");
        for (OptionSpec option : options(new NodeCommand())) {
            row(page, flag(option), defaultOf(option), meaning(option));
        }
        return page.toString();
    }

    /** Sorted by name: the order of a class's fields is unspecified. */
    private static List<OptionSpec> options(Object command) {
        return CommandSpec.forAnnotatedObject(command).options().stream()
                .filter(it -> !it.hidden())
                .filter(option -> !EVERYWHERE.contains(NodeConfigKeys.keyOf(option)))
                .sorted(Comparator.comparing(OptionSpec::longestName))
                .toList();
    }

    private static void row(StringBuilder page, String... cells) {
        for (String cell : cells) {
            page.append("| ").append(cell.replace("|", "\\|")).append(cell.isEmpty() ? "" : " ");
        }
        page.append("|\n");
    }

    private static String flag(OptionSpec option) {
        String label = option.arity().max() == 0 ? "" : " " + option.paramLabel();
        return code(option.longestName() + label);
    }

    private static String code(String text) {
        return "`" + text + "`";
    }

    private static String description(OptionSpec option) {
        return String.join(" ", option.description());
    }

    /** Everything of the description but the default. */
    static String meaning(OptionSpec option) {
        String text = description(option);
        int end = text.endsWith(NEEDED) ? text.length() - NEEDED.length() : text.indexOf(DEFAULT);
        return end < 0 ? text : text.substring(0, end) + ".";
    }

    static String defaultOf(OptionSpec option) {
        String text = description(option);
        int begin = text.indexOf(DEFAULT);
        if (begin >= 0) {
            return text.substring(begin + DEFAULT.length()).replaceFirst("\\.$", "");
        }
        if (option.required() || text.endsWith(NEEDED)) {
            return "required";
        }
        return option.arity().max() == 0 ? "off" : "none";
    }
}
