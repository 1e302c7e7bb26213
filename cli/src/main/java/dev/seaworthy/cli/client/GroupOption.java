package dev.seaworthy.cli.client;

import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.etcd.groups.GroupRequest;
import picocli.CommandLine.Option;

/** The option with which a command addresses one group of a cluster of {@code GroupServer}s. */
final class GroupOption {
    /** The group whose members are the hosts. */
    static final long CATALOG = 0;

    @Option(
            names = "--group",
            paramLabel = "ID",
            description = "The group, in a cluster of many groups; 0 is the catalog, whose members are the hosts.")
    private Long id;

    static GroupOption catalog() {
        GroupOption option = new GroupOption();
        option.id = CATALOG;
        return option;
    }

    boolean isGiven() {
        return id != null;
    }

    /** @throws BadInputException if it is negative */
    long id() {
        if (id < CATALOG) {
            throw new BadInputException("a group id is at least 1, or 0 for the catalog, not " + id);
        }
        return id;
    }

    GroupRequest request() {
        return GroupRequest.newBuilder().setGroup(id()).build();
    }

    /** @throws BadInputException with this explanation, if the option is given */
    void reject(String why) {
        if (isGiven()) {
            throw new BadInputException("--group is not supported here: " + why);
        }
    }
}
