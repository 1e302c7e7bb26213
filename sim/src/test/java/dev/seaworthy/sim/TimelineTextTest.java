package dev.seaworthy.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.sim.event.RunEvent;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that timelines are readable, in runs in which everything happens. */
@Tag("slow")
class TimelineTextTest {

    private static final Pattern RECORD = Pattern.compile("\\w\\[\\w+=");
    private static final List<String> LINES = SharedCampaign.eventsOfMembers()
            .map(RunEvent::line)
            .filter(Objects::nonNull)
            .toList();

    @Test
    void noLineShowsARecord() {
        assertEquals(List.of(), LINES.stream().filter(RECORD.asPredicate()).toList());
    }

    @Test
    void configurationsChangesLeasesAndWatchesAreDescribedInWords() {
        for (String words : List.of(
                "uses the configuration of entry \\d+: voters? n\\d.*; before: voters? n\\d.*",
                "uses the configuration of entry \\d+: voters? .*, old voters? n\\d.*",
                "asks n\\d+ to change the voters to n\\d.*",
                "starts to .* \\(action \\d+, (?:waiting for|from) .*\\)",
                "begins c\\d\\.\\d+ renew leases \\[.*",
                "asks n\\d for the events from revision \\d+ on",
                "gets \\d+ events from n\\d, up to revision \\d+",
                "learns from n\\d that only the events from revision \\d+ on are left")) {
            assertTrue(LINES.stream().anyMatch(line -> line.matches(words)), words);
        }
        assertEquals(
                List.of(),
                LINES.stream()
                        .filter(line -> line.matches("starts to .*(?:patient|hasty|stale|swap).*"))
                        .toList());
    }

    @Test
    void answersShowTheirValue() {
        List<String> answers =
                LINES.stream().filter(line -> line.startsWith("answers ")).toList();
        assertEquals(
                List.of(),
                answers.stream().filter(line -> line.contains("an answer")).toList());
        for (String words : List.of(
                ".*: k\\d+=\\S+, with entries applied up to \\d+",
                ".*: nothing found, with entries applied up to \\d+",
                ".*: session \\d+, entry \\d+",
                ".*: put, entry \\d+")) {
            assertTrue(answers.stream().anyMatch(line -> line.matches(words)), words);
        }
    }
}
