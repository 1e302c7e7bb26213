package dev.seaworthy.cli.etcdflags;

import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.node.transport.HostPort;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The members that {@code --initial-cluster} lists. They are numbered from 1 in the order of their names, so every
 * order of the list gives the same node ids. These are the real ids only for the list that the cluster was formed with.
 *
 * @param members sorted by name
 * @param name the name of this member, which is among them
 * @param token the value of {@code --initial-cluster-token}
 * @param existing whether {@code --initial-cluster-state} says that the cluster has been formed already
 */
public record InitialCluster(List<Entry> members, String name, String token, boolean existing) {

    private static final EtcdUrl DEFAULT_URL = EtcdUrl.parse("http://localhost:2380");

    /** A member's name and its first peer URL. */
    public record Entry(String name, EtcdUrl url) {
        private static Entry parse(String text) {
            int sign = text.indexOf('=');
            if (sign < 1) {
                throw new IllegalArgumentException("expected NAME=URL, not \"" + text + "\"");
            }
            return new Entry(
                    requireName(text.substring(0, sign).strip()),
                    EtcdUrl.parse(text.substring(sign + 1).strip()));
        }
    }

    public InitialCluster {
        members = members.stream().sorted(Comparator.comparing(Entry::name)).toList();
    }

    /**
     * Reads the flags. Without a list, the cluster has only this member.
     *
     * @throws BadInputException if they are invalid or contradict each other
     */
    public static InitialCluster of(EtcdFlags flags) {
        return of(flags, false);
    }

    /** @param mixedSchemes whether some members may have http URLs, and others https */
    public static InitialCluster of(EtcdFlags flags, boolean mixedSchemes) {
        String name = nameOf(flags);
        Optional<Setting> list = flags.get("initial-cluster");
        Optional<Setting> advertised = flags.get("initial-advertise-peer-urls");
        List<EtcdUrl> urls = advertised.map(it -> it.asList(EtcdUrl::parse)).orElse(List.of());
        InitialCluster cluster = withMembers(
                flags,
                list.map(it -> entries(it, flags, mixedSchemes))
                        .orElseGet(() -> List.of(new Entry(name, urls.isEmpty() ? listenUrl(flags) : urls.get(0)))));
        if (!urls.isEmpty() && urls.stream().noneMatch(cluster.peerUrl()::isSameAs)) {
            throw advertised
                    .get()
                    .error(urls.get(0) + " differs from " + name + "=" + cluster.peerUrl() + " in "
                            + list.orElseThrow().origin() + "; write the same URL in both");
        }
        return cluster;
    }

    /** This member without {@code --initial-cluster}, even if its peer URL is a wildcard; empty if no flag has one. */
    public static Optional<InitialCluster> withoutList(EtcdFlags flags) {
        return flags.get("initial-advertise-peer-urls")
                .or(() -> flags.get("listen-peer-urls"))
                .map(urls ->
                        new Entry(nameOf(flags), urls.asList(EtcdUrl::parse).get(0)))
                .map(self -> withMembers(flags, List.of(self)));
    }

    /** The name of this member. */
    public static String nameOf(EtcdFlags flags) {
        return flags.get("name").map(it -> it.as(InitialCluster::requireName)).orElse("default");
    }

    private static InitialCluster withMembers(EtcdFlags flags, List<Entry> members) {
        return new InitialCluster(
                members,
                nameOf(flags),
                flags.get("initial-cluster-token")
                        .map(it -> it.as(text -> text))
                        .orElse("etcd-cluster"),
                flags.get("initial-cluster-state")
                        .map(it -> it.as(InitialCluster::isExisting))
                        .orElse(false));
    }

    private static List<Entry> entries(Setting list, EtcdFlags flags, boolean mixedSchemes) {
        String self = nameOf(flags);
        Set<String> names = new HashSet<>();
        List<Entry> entries = new ArrayList<>();
        for (Entry entry : list.asList(Entry::parse)) {
            if (names.add(entry.name())) {
                entries.add(entry);
            } else {
                flags.ignore("a further URL of " + entry.name() + " in " + list.origin(), "members use the first");
            }
        }
        Set<HostPort> addresses = new HashSet<>();
        for (Entry entry : entries) {
            if (!addresses.add(entry.url().address())) {
                throw list.error("two members have the address " + entry.url().address());
            }
            if (!mixedSchemes && entry.url().encrypted() != entries.get(0).url().encrypted()) {
                throw list.error("http and https are mixed; use one scheme for all members, or --peer-tls-transition");
            }
            if (entry.url().isWildcard() && entries.size() > 1) {
                throw list.error(
                        "other members cannot connect to " + entry.url() + "; use the machine's name or address");
            }
        }
        if (!names.contains(self)) {
            throw list.error("there is no member \"" + self + "\"; set --name to one of "
                    + entries.stream().map(Entry::name).toList());
        }
        return entries;
    }

    private static EtcdUrl listenUrl(EtcdFlags flags) {
        Optional<Setting> listen = flags.get("listen-peer-urls");
        EtcdUrl url = listen.map(it -> it.asList(EtcdUrl::parse).get(0)).orElse(DEFAULT_URL);
        if (url.isWildcard()) {
            throw listen.orElseThrow()
                    .error("other members cannot connect to " + url + "; set --initial-advertise-peer-urls, too");
        }
        return url;
    }

    private static String requireName(String name) {
        if (!name.matches("[^\\p{C}\\p{Zl}\\p{Zp}=,]{1,255}")) {
            throw new IllegalArgumentException(
                    "a member's name has at most 255 characters, without '=', ',' and control characters");
        }
        return name;
    }

    private static boolean isExisting(String state) {
        return switch (state) {
            case "new" -> false;
            case "existing" -> true;
            default -> throw new IllegalArgumentException("expected new or existing, not \"" + state + "\"");
        };
    }

    /** The node id of this member. */
    public long nodeId() {
        return members.stream().map(Entry::name).toList().indexOf(name) + 1L;
    }

    /** The peer URL of this member. */
    public EtcdUrl peerUrl() {
        return members.get((int) nodeId() - 1).url();
    }

    /** The peer addresses of all members, by node id. */
    public TreeMap<Long, HostPort> peers() {
        TreeMap<Long, HostPort> peers = new TreeMap<>();
        members.forEach(member -> peers.put(peers.size() + 1L, member.url().address()));
        return peers;
    }
}
