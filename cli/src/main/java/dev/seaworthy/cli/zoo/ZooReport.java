package dev.seaworthy.cli.zoo;

import dev.seaworthy.zoo.ZooReplay;
import dev.seaworthy.zoo.ZooRow;
import java.util.List;

/** The results of one command. Each bug is in one of the two lists. */
record ZooReport(List<ZooReplay> replays, List<ZooRow> searches) {
    boolean showsAllBugs() {
        return replays.stream().allMatch(ZooReplay::isReproduced)
                && searches.stream().allMatch(row -> row.found().isFound());
    }
}
