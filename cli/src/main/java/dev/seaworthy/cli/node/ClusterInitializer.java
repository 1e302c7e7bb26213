package dev.seaworthy.cli.node;

import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.server.recovery.FoundingState;
import dev.seaworthy.service.backup.InitialState;
import dev.seaworthy.storage.LogStoreKind;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.StoreIdentity;
import dev.seaworthy.storage.files.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Makes the folders of a cluster that has never run: {@code node-N}, each with data and configuration file. */
public final class ClusterInitializer {
    private ClusterInitializer() {}

    /**
     * Makes them. All at once, because each member has to know every other one's disk, whose numbers are drawn here.
     *
     * @throws BadInputException where one of them is there already, or cannot be written
     */
    public static void create(Path folder, long clusterId, AddressMap peers, AddressMap clients) {
        create(
                folder,
                clusterId,
                peers,
                clients,
                (data, cluster, self, founders) ->
                        InitialState.format(data, new StoreIdentity(cluster, self), founders, LogStoreKind.LEVELDB));
    }

    /** Makes the data directory of one member. */
    public interface DirectoryFormatter {
        void format(Path directory, long clusterId, Member self, Configuration initial);
    }

    /** Creates the members, each with data that the caller creates. */
    public static void create(
            Path folder, long clusterId, AddressMap peers, AddressMap clients, DirectoryFormatter formatting) {
        if (!peers.byNode().keySet().equals(clients.byNode().keySet())) {
            throw new BadInputException("--peers and --clients must name the same nodes, not "
                    + peers.byNode().keySet() + " and " + clients.byNode().keySet());
        }
        SecureRandom random = new SecureRandom();
        Configuration initial = FoundingState.founders(peers.byNode().keySet(), () -> randomId(random));
        List<Member> members = initial.voters();
        checkNotInterrupted(folder, members);
        members.forEach(member -> checkAbsent(folder, member.nodeId()));
        allOrNone("a cluster", folder, members, (home, self) -> {
            formatting.format(home.resolve("data"), clusterId, self, initial);
            NodeConfigFile.write(home.resolve(NodeConfigFile.NAME), self.nodeId(), clusterId, peers, clients);
        });
    }

    /**
     * Makes the folder of a node that is to join a running cluster.
     *
     * @throws BadInputException where it is there already, or cannot be written
     */
    public static void join(
            Path folder, StoreIdentity identity, AddressMap peers, AddressMap clients, DirectoryFormatter formatting) {
        Member self = identity.member();
        long clusterId = identity.clusterId();
        checkAbsent(folder, self.nodeId());
        allOrNone("a node", folder, List.of(self), (home, joining) -> {
            formatting.format(home.resolve("data"), clusterId, joining, Configuration.NONE);
            NodeConfigFile.write(home.resolve(NodeConfigFile.NAME), joining.nodeId(), clusterId, peers, clients);
        });
    }

    /** Fills the folder of one member. */
    private interface DirectoryFiller {
        void fill(Path home, Member self) throws IOException;
    }

    /**
     * All of the members' folders or none: those of some are of no use, and in the way of another attempt. Filling them
     * may take minutes and be interrupted, so they get their names last.
     */
    private static void allOrNone(String what, Path folder, List<Member> members, DirectoryFiller filling) {
        List<Path> made = new ArrayList<>();
        try {
            for (Member member : members) {
                Path draft = draftOf(folder, member);
                made.add(draft);
                Directories.delete(draft);
                Directories.create(draft);
                filling.fill(draft, member);
            }
            for (Member member : members) {
                Path home = nodeFolder(folder, member.nodeId());
                Directories.rename(draftOf(folder, member), home);
                made.add(home);
            }
        } catch (IOException | StoreException e) {
            for (Path path : made) {
                try {
                    Directories.delete(path);
                } catch (IOException left) {
                    e.addSuppressed(left);
                }
            }
            throw new BadInputException("cannot create " + what + " in " + folder + ": " + e.getMessage(), e);
        }
    }

    /** The folders get their names one by one, so a kill can leave some with their names and the others as drafts. */
    private static void checkNotInterrupted(Path folder, List<Member> members) {
        List<Path> named = members.stream()
                .map(member -> nodeFolder(folder, member.nodeId()))
                .filter(home -> clusterIdIn(home).isPresent())
                .toList();
        List<Path> drafts = members.stream()
                .map(member -> draftOf(folder, member))
                .filter(draft ->
                        named.stream().anyMatch(home -> clusterIdIn(home).equals(clusterIdIn(draft))))
                .toList();
        if (!drafts.isEmpty()) {
            throw new BadInputException("an earlier command was interrupted after it had created " + named
                    + ". To complete it, remove '.draft' from the names of " + drafts);
        }
    }

    private static Optional<String> clusterIdIn(Path home) {
        Path config = home.resolve(NodeConfigFile.NAME);
        return Files.exists(config) ? NodeConfigFile.read(config).text("cluster-id") : Optional.empty();
    }

    private static Path draftOf(Path folder, Member member) {
        return folder.resolve("node-" + member.nodeId() + ".draft");
    }

    /** @throws BadInputException where the folder of this node is there */
    static void checkAbsent(Path folder, long node) {
        Path home = nodeFolder(folder, node);
        if (Files.exists(home)) {
            throw new BadInputException(home + " exists already; a member's data is created only once");
        }
    }

    public static Path nodeFolder(Path folder, long node) {
        return folder.resolve("node-" + node);
    }

    /** A number for a cluster or a disk. */
    public static long randomId(SecureRandom random) {
        return 1 + (random.nextLong() >>> 2);
    }
}
