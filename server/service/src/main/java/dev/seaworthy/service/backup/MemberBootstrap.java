package dev.seaworthy.service.backup;

import dev.seaworthy.kv.AuthState;
import dev.seaworthy.node.RaftNode;
import dev.seaworthy.node.formation.ClusterExistsException;
import dev.seaworthy.node.formation.ClusterFormation;
import dev.seaworthy.node.formation.ClusterJoin;
import dev.seaworthy.node.formation.FormationOptions;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.node.transport.JoinReply;
import dev.seaworthy.service.application.UserMachine;
import dev.seaworthy.storage.LogMigration;
import dev.seaworthy.storage.LogStoreKind;
import dev.seaworthy.storage.LogStoreProvider;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Creates the data of a member whose directory is empty, by forming a cluster or by joining a running one.
 *
 * @param address the member's advertised peer address
 * @param joinOnly whether it must not form a cluster
 * @param customLogStore replaces {@code logStore} before the directory is complete, so that a failure can be retried
 */
public record MemberBootstrap(
        FormationOptions options,
        HostPort address,
        boolean joinOnly,
        LogStoreKind logStore,
        Optional<LogStoreProvider> customLogStore) {
    /**
     * A running cluster has refused the member.
     *
     * @param situation why the member has asked to join, as a sentence without its period
     */
    public record Refusal(String situation, JoinReply.Refused reason) {}

    /** Blocks until the member has its data or is refused. Throws what {@link ClusterJoin#run} does. */
    public Optional<Refusal> run() throws IOException, InterruptedException {
        return run(new UserMachine.None(), (data, users) -> {});
    }

    /**
     * @param machine the code with which the member will start; a restored service gets its tables where that has them
     * @param onFounding adds files to the data of a new cluster with these users, before that is complete
     */
    public Optional<Refusal> run(UserMachine machine, BiConsumer<Path, AuthState> onFounding)
            throws IOException, InterruptedException {
        BiConsumer<Path, AuthState> afterFormat = onFounding.andThen((data, users) -> moveLog(data));
        if (RestorePlan.isIn(options.data())) {
            RestorePlan.read(options.data()).form(options, machine, logStore, afterFormat);
            return Optional.empty();
        }
        if (joinOnly) {
            return join(options.data() + " holds no data");
        }
        try {
            ClusterFormation.run(options, (data, identity, initial) -> {
                InitialState.format(data, identity, initial, logStore);
                afterFormat.accept(data, AuthState.NONE);
            });
            return Optional.empty();
        } catch (ClusterExistsException e) {
            if (options.members().peers().isEmpty()) {
                return Optional.of(new Refusal(e.getMessage(), JoinReply.Refused.HAS_RUN));
            }
            // The pods of a StatefulSet share their flags, so a replacement cannot be started with others.
            return join(e.getMessage());
        }
    }

    private Optional<Refusal> join(String situation) throws IOException, InterruptedException {
        ClusterFormation.Formatter formatter = (data, identity, initial) -> {
            RaftNode.format(data, identity.clusterId(), identity.member(), initial, logStore);
            moveLog(data);
        };
        return ClusterJoin.run(options, address, formatter).map(reason -> new Refusal(situation, reason));
    }

    private void moveLog(Path data) {
        customLogStore.ifPresent(custom -> LogMigration.migrate(data, custom));
    }
}
