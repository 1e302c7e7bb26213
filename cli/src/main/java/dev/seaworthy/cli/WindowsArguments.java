package dev.seaworthy.cli;

import java.nio.charset.Charset;

/**
 * On Windows, Java replaces the characters of an argument that the ANSI code page lacks, so that two keys can become
 * the same. Variables of the environment arrive unchanged, and {@code seaworthy.cmd} repeats the arguments in one.
 */
final class WindowsArguments {
    static final String REMEDY = "Windows cannot pass some characters of the arguments to Java:"
            + " use 'put --stdin' or 'txn' with a file in UTF-8, or set the system locale to UTF-8";

    private WindowsArguments() {}

    static boolean areAltered() {
        String typed = System.getenv("sw_arguments");
        return typed != null
                && !Charset.forName(System.getProperty("sun.jnu.encoding"))
                        .newEncoder()
                        .canEncode(typed);
    }
}
