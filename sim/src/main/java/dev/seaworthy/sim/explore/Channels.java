package dev.seaworthy.sim.explore;

import dev.seaworthy.engine.core.Message;
import dev.seaworthy.sim.kernel.OutsideTheWorld;
import dev.seaworthy.sim.schedule.ClusterShape;
import dev.seaworthy.sim.schedule.Move;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The sets of messages that one node has ever sent to another, each set kept once and known by its number. A set holds
 * contents without sender and receiver, so renaming nodes leaves it as it is. Number 0 is the empty set. Thread safe.
 */
@OutsideTheWorld
final class Channels {
    private static final int SIDE = ClusterShape.NODES_MAX + 1;

    /** @param arrivals by sender and receiver, as far as they have sent it */
    private record Content(int number, String words, Message sample, Stimulus[] arrivals) {}

    /** @param contents in the order of their words, because numbers depend on which thread came first */
    private record Channel(
            int number,
            long[] bits,
            Content[] contents,
            Map<Stimulus, Channel> larger,
            Map<StaleMessageFilter, Channel> essences) {}

    private final Map<String, Content> contentsByWords = new TreeMap<>();
    private final Map<Message, Stimulus> arrivals = new ConcurrentHashMap<>();
    private final Map<BitSet, Channel> channelsByMembers = new ConcurrentHashMap<>();
    private final InternTable<Content> contents = new InternTable<>();
    private final InternTable<Channel> channels = new InternTable<>();

    Channels() {
        channelsByMembers.computeIfAbsent(new BitSet(), this::newChannel);
    }

    /** The arrival of a message that has been sent. */
    Stimulus arrival(Message message) {
        return arrivals.computeIfAbsent(message, this::newArrival);
    }

    /** The arrival of the message at this place of a channel. */
    Stimulus arrival(int channel, int at, int from, int to) {
        return channels.get(channel).contents()[at].arrivals()[from * SIDE + to];
    }

    int size(int channel) {
        return channels.get(channel).contents().length;
    }

    boolean contains(int channel, Stimulus arrival) {
        long[] bits = channels.get(channel).bits();
        int word = arrival.content / Long.SIZE;
        return word < bits.length && (bits[word] & 1L << arrival.content) != 0;
    }

    boolean containsAll(int channel, int other) {
        long[] bits = channels.get(channel).bits();
        long[] others = channels.get(other).bits();
        for (int word = 0; word < others.length; word++) {
            if (word == bits.length || (others[word] & ~bits[word]) != 0) {
                return false;
            }
        }
        return true;
    }

    /** What counts of a channel for a receiver: a set that is only compared, and from which nothing arrives. */
    int canonicalize(int channel, StaleMessageFilter staleness) {
        Channel whole = channels.get(channel);
        Channel canonical = whole.essences().get(staleness);
        if (canonical == null) {
            BitSet members = new BitSet();
            for (Content content : whole.contents()) {
                Message sample = content.sample();
                if (!staleness.isStale(sample)) {
                    members.set(content.number());
                } else if (StaleMessageFilter.isRefused(sample)) {
                    members.set(
                            content(sample.getClass().getSimpleName(), sample).number());
                }
            }
            canonical = channelsByMembers.computeIfAbsent(members, this::newChannel);
            whole.essences().put(staleness, canonical);
        }
        return canonical.number();
    }

    /** The channel with one more message. */
    int with(int channel, Stimulus arrival) {
        Channel smaller = channels.get(channel);
        Channel larger = smaller.larger().get(arrival);
        if (larger == null) {
            BitSet members = BitSet.valueOf(smaller.bits());
            members.set(arrival.content);
            larger = channelsByMembers.computeIfAbsent(members, this::newChannel);
            smaller.larger().put(arrival, larger);
        }
        return larger.number();
    }

    private Channel newChannel(BitSet members) {
        Content[] sorted = members.stream()
                .mapToObj(contents::get)
                .sorted(Comparator.comparing(Content::words))
                .toArray(Content[]::new);
        return channels.add(number -> new Channel(
                number, members.toLongArray(), sorted, new ConcurrentHashMap<>(2), new ConcurrentHashMap<>(2)));
    }

    private synchronized Content content(String words, Message sample) {
        return contentsByWords.computeIfAbsent(
                words, absent -> contents.add(number -> new Content(number, words, sample, new Stimulus[SIDE * SIDE])));
    }

    private synchronized Stimulus newArrival(Message message) {
        Move move = MessageContent.arrival(message);
        Content content = content(move.message(), message);
        int link = move.others().get(0) * SIDE + move.node();
        if (content.arrivals()[link] != null) {
            throw new IllegalStateException(
                    "the same words stand for " + message + " and " + content.arrivals()[link].message);
        }
        content.arrivals()[link] = new Stimulus(move, message, content.number(), HostState.Watermarks.NONE);
        return content.arrivals()[link];
    }
}
