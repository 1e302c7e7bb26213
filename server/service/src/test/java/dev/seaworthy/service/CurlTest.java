package dev.seaworthy.service;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.BufferedReader;
import java.io.File;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs the session that docs/operators/http.md shows; where there is no curl on the PATH, skipped. */
@Timeout(120)
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs a POSIX shell")
class CurlTest {
    private static final String PROMPT = "$ ";

    @Test
    void documentedCurlSessionWorks(@TempDir Path home) throws Exception {
        assumeTrue(
                Stream.of(System.getenv("PATH").split(File.pathSeparator))
                        .anyMatch(it -> Files.isExecutable(Path.of(it, "curl"))),
                "curl is not on the PATH");
        String page = Files.readString(Path.of(System.getProperty("seaworthy.home"), "docs/operators/http.md"));
        List<String> session = page.replaceFirst("(?s).*```console CurlTest\n", "")
                .replaceFirst("(?s)\n```.*", "")
                .lines()
                .toList();
        try (Servers servers = new Servers(home, 1, Duration.ofSeconds(20))) {
            servers.awaitLeader();
            int commands = 0;
            for (int i = 0; i < session.size(); ) {
                String command = session.get(i++);
                assertTrue(command.startsWith(PROMPT), command);
                int end = i;
                while (end < session.size() && !session.get(end).startsWith(PROMPT)) {
                    end++;
                }
                run(
                        command.substring(PROMPT.length())
                                .replace("localhost:2379", servers.address(1).toString()),
                        session.subList(i, end));
                i = end;
                commands++;
            }
            assertTrue(commands > 0, "the page shows no command");
        }
    }

    /** Holds the first lines of the output against the page, where "..." stands for anything. A stream never ends. */
    private static void run(String command, List<String> shown) throws Exception {
        Process curl = new ProcessBuilder("sh", "-c", "exec " + command + " -sS")
                .redirectErrorStream(true)
                .start();
        try (BufferedReader lines =
                new BufferedReader(new InputStreamReader(curl.getInputStream(), StandardCharsets.UTF_8))) {
            for (String line : shown) {
                String form = Stream.of(line.split("\\.\\.\\.", -1))
                        .map(Pattern::quote)
                        .collect(Collectors.joining(".*"));
                String said = lines.readLine();
                assertTrue(said != null && said.matches(form), command + " says\n" + said + "\nand not\n" + line);
            }
        } finally {
            curl.destroy();
        }
    }
}
