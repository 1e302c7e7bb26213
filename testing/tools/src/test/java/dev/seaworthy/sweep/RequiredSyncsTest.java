package dev.seaworthy.sweep;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seaworthy.sweep.fs.Faults;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/**
 * Shows that the sweeps notice a missing sync: the file system ignores those of one line of production's code, and the
 * power fails soon afterwards. {@code syncs.txt} lists every sync that is reached, so removing one fails this test.
 */
@Tag("slow")
@EnabledOnOs(value = OS.LINUX, disabledReason = "other systems make other calls")
@Tag("release")
class RequiredSyncsTest {
    private static final int NEVER = 1 << 19;
    private static final int SEEDS = 8;
    private static final int CASES_PER_SYNC = 6;
    private static final int[] CALLS_LATER = {NEVER, 1, 2, 3, 4, 5, 6, 8, 12, 20};

    private record Site(String method, int line) {}

    private record Case(Sweep sweep, long seed, Trial.Setup setup, int call) {}

    private final Map<Site, List<Case>> cases =
            new TreeMap<>(Comparator.comparing(Site::method).thenComparingInt(Site::line));

    @Test
    void everySyncIsListedAndThoseWithoutAReasonAreMissedIfIgnored() throws IOException {
        for (long seed = 1; seed <= SEEDS; seed++) {
            for (Sweep sweep : Sweep.values()) {
                findSyncs(sweep, seed);
            }
        }
        List<String> listed;
        try (InputStream in = getClass().getResourceAsStream("syncs.txt")) {
            listed = new String(in.readAllBytes(), ISO_8859_1)
                    .lines()
                    .filter(it -> !it.startsWith("#"))
                    .toList();
        }
        List<String> found = new ArrayList<>();
        for (Site site : cases.keySet()) {
            String line = found.size() < listed.size() ? listed.get(found.size()) : "";
            found.add(
                    line.startsWith(site.method() + ": ")
                            ? line
                            : site.method() + (isMissed(site) ? "" : ": line " + site.line() + " is not missed"));
        }
        assertEquals(String.join("\n", listed), String.join("\n", found));
    }

    private void findSyncs(Sweep sweep, long seed) throws IOException {
        Trial.Setup setup = sweep.setUp(seed);
        Map<Site, Case> last = new HashMap<>();
        setup.files().filterSyncs(faults -> {
            if (faults.callsLeft() > 0) {
                caller().ifPresent(site -> last.put(site, new Case(sweep, seed, setup, NEVER - faults.callsLeft())));
            }
            return true;
        });
        sweep.attempt(seed, setup, Faults.Kind.POWER_FAILURE, NEVER);
        last.forEach((site, it) ->
                cases.computeIfAbsent(site, key -> new ArrayList<>()).add(it));
    }

    /** Empty for the syncs of the tests' own code, and of LevelDB. */
    private static Optional<Site> caller() {
        return StackWalker.getInstance()
                .walk(frames -> frames.dropWhile(it -> !it.getMethodName().equals("force"))
                        .skip(1)
                        .filter(it -> !(it.getMethodName().equals("sync")
                                && it.getFileName().matches("(Directories|LevelDbSequence).java")))
                        .findFirst())
                .filter(it -> !it.getClassName().startsWith(Sweep.class.getPackageName()))
                .map(it -> new Site(it.getFileName().replace("java", it.getMethodName()), it.getLineNumber()));
    }

    private boolean isMissed(Site site) {
        for (int later : CALLS_LATER) {
            for (Case it : cases.get(site).stream()
                    .limit(later == NEVER ? Long.MAX_VALUE : CASES_PER_SYNC)
                    .toList()) {
                it.setup().files().filterSyncs(faults -> !caller().equals(Optional.of(site)));
                try {
                    it.sweep().attempt(it.seed(), it.setup(), Faults.Kind.POWER_FAILURE, it.call() + later);
                } catch (AssertionError missed) {
                    it.setup().files().filterSyncs(faults -> true);
                    it.sweep().attempt(it.seed(), it.setup(), Faults.Kind.POWER_FAILURE, it.call() + later);
                    return true;
                }
            }
        }
        return false;
    }
}
