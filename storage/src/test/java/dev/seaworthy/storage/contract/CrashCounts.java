package dev.seaworthy.storage.contract;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Counts the crash images that were opened, and their outcomes. */
final class CrashCounts {
    private static final int FINDINGS_MAX = 20;

    private final Set<Map.Entry<ByteBuffer, Integer>> seen = new HashSet<>();
    private final List<String> findings = new ArrayList<>();
    private final Map<String, Integer> verdicts = new TreeMap<>();
    private int points;
    private int beyondAcknowledged;
    private int wentOn;
    private int coincidences;
    private int tornManifests;
    private int found;

    /** Whether this image has not been seen before with this step acknowledged, which decides what it must hold. */
    boolean isNew(ByteBuffer digest, int acknowledged) {
        return seen.add(Map.entry(digest, acknowledged));
    }

    void point() {
        points++;
    }

    void opened(boolean moreThanAcknowledged) {
        beyondAcknowledged += moreThanAcknowledged ? 1 : 0;
    }

    void verdict(String word) {
        verdicts.merge(word, 1, Integer::sum);
    }

    void wentOn() {
        wentOn++;
    }

    /** Counts an image without torn sectors whose missing data looks like one wrong byte, and so like damage. */
    void coincidence() {
        coincidences++;
    }

    /** Counts an image that is refused because a sector of LevelDB's MANIFEST is torn. */
    void tornManifest() {
        tornManifests++;
    }

    int tornManifests() {
        return tornManifests;
    }

    void finding(String finding) {
        found++;
        if (findings.size() < FINDINGS_MAX) {
            findings.add(finding);
        }
    }

    List<String> findings() {
        return findings;
    }

    int coincidences() {
        return coincidences;
    }

    int openings() {
        return verdicts.values().stream().mapToInt(Integer::intValue).sum();
    }

    int images() {
        return seen.size();
    }

    @Override
    public String toString() {
        return images() + " images of " + points + " points, openings " + verdicts + ", " + coincidences
                + " of them damaged by coincidence; " + beyondAcknowledged
                + " held a step that was begun and not acknowledged; " + wentOn + " were written on; " + tornManifests
                + " were refused for a torn MANIFEST; " + found
                + " findings";
    }
}
