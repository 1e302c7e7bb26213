package dev.seaworthy.storage.remedy;

import dev.seaworthy.engine.core.EntryId;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The next step of a repair. Messages print it, and tests carry it out. Immutable. */
public sealed interface Remedy {
    /** Sentences for an operator, without the final period. */
    String text();

    /** The arguments of each {@code seaworthy} command that the text names, in order. */
    default List<List<String>> commands() {
        return List.of();
    }

    /** Repeat the command with an option that accepts one kind of loss. */
    enum Accept implements Remedy {
        DAMAGE("--accept-damage"),
        DAMAGED_DATABASE("--accept-damaged-database");

        public final String option;

        Accept(String option) {
            this.option = option;
        }

        @Override
        public String text() {
            return "Prefer another survivor or a backup that has more. Otherwise repeat the command with " + option;
        }
    }

    /** Nothing here is intact. */
    record UseOtherCopy() implements Remedy {
        @Override
        public String text() {
            return "Use another survivor, or a backup";
        }
    }

    record MoveAway(Path path) implements Remedy {
        @Override
        public String text() {
            return "Move " + path + " away, and try again";
        }
    }

    /** Name the runtime of a directory that has lost its marker, and whose content suggests another. */
    record WriteMarker(Path file, String runtime) implements Remedy {
        @Override
        public String text() {
            return "If its content is misjudged, write " + runtime + " into " + file;
        }
    }

    /** Make a cluster of one from a stopped member, in its directory. */
    record RecoverMember(Path data) implements Remedy {
        @Override
        public List<List<String>> commands() {
            return List.of(recover(true, "--data", data.toString()));
        }

        @Override
        public String text() {
            return "If no majority is left, run " + quoted(commands().get(0));
        }
    }

    /** Take the data out of a directory that cannot be used again. */
    record SaveAndRestore(Path data, boolean isHost) implements Remedy {
        @Override
        public List<List<String>> commands() {
            String option = isHost ? "--all-groups" : Accept.DAMAGE.option;
            return List.of(List.of("snapshot", "save", "salvaged", "--allow-stale", "--data", data.toString(), option));
        }

        @Override
        public String text() {
            return "If no majority is left, run " + quoted(commands().get(0)) + ", and restore that backup "
                    + (isHost ? "on other hosts" : "in another directory");
        }
    }

    /** Start the host, and recover those of its groups that have no quorum. */
    record RecoverGroups() implements Remedy {
        @Override
        public List<List<String>> commands() {
            return List.of(recover(true, "--all-groups"));
        }

        @Override
        public String text() {
            return "Start this host. If a group then has no quorum, run "
                    + quoted(commands().get(0));
        }
    }

    /** Replace the replicas of a group by the best survivor, while the hosts run. */
    record RecoverGroup(long groupId, boolean isDamaged) implements Remedy {
        @Override
        public List<List<String>> commands() {
            return List.of(recover(isDamaged, "--group", Long.toString(groupId)));
        }

        @Override
        public String text() {
            return "Run " + quoted(commands().get(0)) + " with all running hosts in --endpoints";
        }
    }

    /** Recover a cluster, or the catalog of hosts, from a survivor that still runs and whose log ends at that entry. */
    record StopAndRecover(long nodeId, boolean isHost, EntryId last, boolean isDamaged) implements Remedy {
        @Override
        public List<List<String>> commands() {
            return List.of(
                    isHost
                            ? recover(isDamaged, "--group", "0", "--data", "DIR", "--lost", "HOSTS")
                            : recover(isDamaged));
        }

        @Override
        public String text() {
            return "Stop " + (isHost ? "host " : "member ") + nodeId + ", the best survivor that has answered"
                    + " (its log ends in term " + last.term() + " at index " + last.index() + "), and run "
                    + quoted(commands().get(0)) + " there";
        }
    }

    record RecoverCatalog(long nodeId) implements Remedy {
        @Override
        public String text() {
            return "Stop host " + nodeId + " alone, and recover the catalog there with --group 0 --data DIR";
        }
    }

    /** Read the files of a replica that its running host cannot save. */
    record SaveStoppedGroup(long groupId, long nodeId) implements Remedy {
        @Override
        public String text() {
            return "Retry, or stop host " + nodeId
                    + ", run `seaworthy snapshot save FILE --allow-stale --data DIR --group " + groupId
                    + "`, start it, and restore that file with --replace";
        }
    }

    /** Replace a stopped member by a new one, which gets the data of the others. */
    record ReplaceMember(long nodeId) implements Remedy {
        @Override
        public List<List<String>> commands() {
            return List.of(List.of("member", "remove", Long.toString(nodeId)));
        }

        @Override
        public String text() {
            return "If the other members are an intact majority, run "
                    + quoted(commands().get(0)) + ", and add the member again with an empty directory";
        }
    }

    /** Give a host a new replica of a group, with the data of the others. */
    record ReplaceReplica(long groupId, long nodeId) implements Remedy {
        @Override
        public List<List<String>> commands() {
            String host = Long.toString(nodeId);
            return List.of(List.of("member", "replace", host, "--with", host, "--group", Long.toString(groupId)));
        }

        @Override
        public String text() {
            return "If the other replicas are an intact majority, start this host, and run "
                    + quoted(commands().get(0));
        }
    }

    /** Replace a group by a backup. */
    record RestoreGroup(Path file, List<Long> hosts) implements Remedy {
        @Override
        public List<List<String>> commands() {
            return List.of(List.of("snapshot", "restore", file.toString(), "--replace", "--hosts", joined(hosts)));
        }

        @Override
        public String text() {
            return "Correct that and retry, or give up that replica's data with "
                    + quoted(commands().get(0));
        }
    }

    private static List<String> recover(boolean acceptsDamage, String... options) {
        List<String> arguments = new ArrayList<>(List.of("recover", "--force-new-cluster"));
        arguments.addAll(List.of(options));
        if (acceptsDamage) {
            arguments.add(Accept.DAMAGE.option);
        }
        return arguments;
    }

    private static String joined(List<Long> ids) {
        return ids.stream().map(String::valueOf).collect(Collectors.joining(","));
    }

    private static String quoted(List<String> arguments) {
        return arguments.stream()
                .map(it -> it.matches("[\\w/.,:=-]+") ? it : "'" + it.replace("'", "'\\''") + "'")
                .collect(Collectors.joining(" ", "`seaworthy ", "`"));
    }
}
