package dev.seaworthy.engine.host;

import dev.seaworthy.engine.core.Capabilities;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.RaftCore;
import dev.seaworthy.engine.core.RoleName;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Finds out which features of the protocol another replica has. Servers and hosts announce them as
 * {@link Capabilities}. Where those bits belong to an application, a replica asks for the other's protocol level
 * instead, at most once per election timeout. A follower asks when it needs to know. A leader asks at once, because it
 * needs the levels when its links have become too slow for the exchange. Older releases do not answer.
 *
 * <p>Release 0.4.0 sets two of the application's bits, whatever its application supports. A replica that has both is
 * therefore reported without them until it has answered. Not thread safe, and not part of the supported API.
 */
@ApiStatus.Internal
public final class FeatureNegotiator implements ReplicaExtension {
    private static final int TAKEN_BY_0_4 = Capabilities.FULL_DISK_NOTICES | Capabilities.LATENCY_PROBES;

    /** What is known about another replica, for as long as its capabilities stay the same. */
    private static final class Peer {
        private final int capabilities;
        private int level;
        private long nextRequestNanos = Long.MIN_VALUE;

        Peer(int capabilities) {
            this.capabilities = capabilities;
        }
    }

    private final boolean applicationOwnsBits;
    private final TreeMap<Member, Peer> peers = new TreeMap<>();
    private final TreeSet<Member> toAsk = new TreeSet<>();
    private ExtensionHost host;

    private FeatureNegotiator(boolean applicationOwnsBits) {
        this.applicationOwnsBits = applicationOwnsBits;
    }

    /** The extension for a replica whose bits outside {@link Capabilities#ALL} belong to its application. */
    public static FeatureNegotiator withApplicationBits() {
        return new FeatureNegotiator(true);
    }

    /** The one among these extensions, or else one that gives all bits the meaning of their constants. */
    static FeatureNegotiator among(List<ReplicaExtension> extensions) {
        return ReplicaExtension.find(extensions, FeatureNegotiator.class).orElseGet(() -> new FeatureNegotiator(false));
    }

    @Override
    public void start(ExtensionHost started) {
        host = started;
    }

    /** Whether this replica has the feature. */
    boolean has(ProtocolFeature feature) {
        return applicationOwnsBits || Capabilities.have(host.replica().capabilities(), feature.capability);
    }

    /** Whether this replica and the other one are known to have the feature. Asks the other one if that is unknown. */
    boolean bothHave(Member other, ProtocolFeature feature) {
        if (!applicationOwnsBits) {
            return host.core().bothHave(other, feature.capability);
        }
        Peer peer = peers.get(other);
        return peer != null && (Capabilities.have(peer.capabilities, TAKEN_BY_0_4) || levelOf(other) >= feature.level);
    }

    /** Notes the capabilities in a message, and returns those of them that can be trusted. */
    int onCapabilities(Member from, int capabilities) {
        if (!applicationOwnsBits) {
            return capabilities;
        }
        Peer known = peers.get(from);
        if (known == null || known.capabilities != capabilities) {
            RaftCore core = host.core();
            peers.keySet().removeIf(it -> !core.configuration().contains(it) && !it.equals(core.leader()));
            peers.put(from, new Peer(capabilities));
        }
        if (host.core().role() == RoleName.LEADER) {
            requestLevel(from);
        }
        boolean isAmbiguous = Capabilities.have(capabilities, TAKEN_BY_0_4) && levelOf(from) == 0;
        return isAmbiguous ? capabilities & ~TAKEN_BY_0_4 : capabilities;
    }

    private int levelOf(Member member) {
        requestLevel(member);
        return peers.get(member).level;
    }

    private void requestLevel(Member member) {
        Peer peer = peers.get(member);
        if (peer.level < ProtocolFeature.CURRENT_LEVEL && host.now() >= peer.nextRequestNanos) {
            peer.nextRequestNanos = host.now() + host.limits().electionTimeoutMinNanos();
            toAsk.add(member);
        }
    }

    @Override
    public void onMessage(Member from, ExtensionMessage type, DataInputStream body) throws IOException {
        if (type == ExtensionMessage.LEVEL_REQUEST
                && Stream.of(ProtocolFeature.values()).allMatch(this::has)) {
            host.send(from, ExtensionMessage.LEVEL_REPLY, out -> out.writeInt(ProtocolFeature.CURRENT_LEVEL));
        } else if (type == ExtensionMessage.LEVEL_REPLY && peers.containsKey(from)) {
            peers.get(from).level = body.readInt();
        }
    }

    /** Asks only now, when the replica has adopted the other's term. A request of another term would be dropped. */
    @Override
    public void afterRun() {
        while (!toAsk.isEmpty()) {
            host.send(toAsk.pollFirst(), ExtensionMessage.LEVEL_REQUEST, out -> {});
        }
    }
}
