package dev.seaworthy.service;

import dev.seaworthy.node.RaftNodeBuilder;
import dev.seaworthy.service.application.MemberListeners;
import dev.seaworthy.service.application.UserMachine;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * What a member needs besides its {@link ServiceOptions} and {@link ServiceTuning}.
 *
 * @param listeners called on the replica's thread
 * @param node sets further options of the node
 * @param callTimeout how long a call of a service over HTTP may take, including retries
 */
record ServerSetup(
        UserMachine machine,
        Set<Feature> features,
        Optional<MemberListeners> listeners,
        Consumer<RaftNodeBuilder> node,
        Duration callTimeout) {
    /** The optional parts of a member. */
    enum Feature {
        /** Listens for clients. */
        CLIENT_PORT,
        /** Offers them keys, watches, leases, locks and elections. */
        STORE,
        /** Serves its own process. */
        IN_PROCESS
    }

    /** The setup of a {@link KvServer}. */
    static ServerSetup ofStore(UserMachine machine) {
        return new ServerSetup(
                machine,
                EnumSet.of(Feature.CLIENT_PORT, Feature.STORE),
                Optional.empty(),
                node -> {},
                ServerSettings.REQUEST_TIMEOUT);
    }

    boolean has(Feature feature) {
        return features.contains(feature);
    }
}
