package dev.seaworthy.sweep;

import static dev.seaworthy.sweep.Checks.assertEquals;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.seaworthy.engine.application.ApplicationCommand;
import dev.seaworthy.server.api.ApplicationRequest.Submit;
import dev.seaworthy.sweep.fs.Faults;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The commands of the sweeps. Each is text that can be found in any file: a series' letter and a number from 1. */
final class Values {
    /** The series of entries that are truncated again. */
    static final char UNCOMMITTED = 'x';

    private static final Pattern VALUE = Pattern.compile(Faults.MARKER + "([a-z])([0-9]+)>");

    private Values() {}

    static String of(char series, int number) {
        return Faults.MARKER + series + number + ">";
    }

    /** The first values of a series, joined. */
    static String upTo(char series, int count) {
        return IntStream.rangeClosed(1, count).mapToObj(it -> of(series, it)).collect(Collectors.joining());
    }

    static List<Integer> numbersIn(String text, char series) {
        return VALUE.matcher(text)
                .results()
                .filter(it -> it.group(1).charAt(0) == series)
                .map(it -> Integer.valueOf(it.group(2)))
                .toList();
    }

    /** Requires a state to be the first values of a series, and returns their number. */
    static int count(String state, char series) {
        int count = numbersIn(state, series).size();
        assertEquals(upTo(series, count), state, "no replica has ever had this state");
        return count;
    }

    static byte[] openSession() {
        return new ApplicationCommand.Submit(1, Submit.open().command().encode()).encode();
    }

    /** The only command of a session. */
    static byte[] execute(long session, String value) {
        return new ApplicationCommand.Submit(
                        1,
                        Submit.execute(0, session, 1, 1, value.getBytes(ISO_8859_1))
                                .command()
                                .encode())
                .encode();
    }
}
