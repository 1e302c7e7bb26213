package dev.seaworthy.cli.recovery;

import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.engine.catalog.GroupCatalog;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options that select one group of a cluster of hosts, or all. */
public final class GroupSelection {
    @Option(names = "--group", paramLabel = "ID", description = "The group, in a cluster of hosts; 0 is the catalog.")
    private Long id;

    @Option(names = "--all-groups", description = "All groups of a cluster of hosts.")
    private boolean all;

    /** Whether either option is given. */
    public boolean isGiven() {
        return all || id != null;
    }

    /**
     * The one group; empty for all.
     *
     * @throws BadInputException if the options are invalid
     */
    public Optional<Long> one() {
        if (id != null && all) {
            throw new BadInputException("give either --group or --all-groups");
        }
        if (id != null && id < GroupCatalog.GROUP_ID) {
            throw new BadInputException("a group id is at least 1, or 0 for the catalog, not " + id);
        }
        return Optional.ofNullable(id);
    }
}
