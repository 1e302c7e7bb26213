package dev.seaworthy.cli.node;

import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.ShutdownHook;
import dev.seaworthy.kv.AuthState;
import dev.seaworthy.node.formation.FormationOptions;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.node.transport.JoinReply;
import dev.seaworthy.service.application.UserMachine;
import dev.seaworthy.service.backup.MemberBootstrap;
import dev.seaworthy.service.backup.RestorePlan;
import dev.seaworthy.storage.LogStoreKind;
import dev.seaworthy.storage.StoreException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * The start of a node on an empty directory: forms or joins the cluster, and creates the same data as {@code init}.
 *
 * @param address the node's advertised peer address
 * @param existing whether the node must not form a cluster
 */
record FirstStart(FormationOptions options, HostPort address, boolean existing) {
    private static final String MANUAL = "; see docs/operators/bootstrap.md";

    FirstStart {
        if (existing && options.members().peers().isEmpty() && !RestorePlan.isIn(options.data())) {
            throw new BadInputException(options.data() + " holds no data, and --initial-cluster-state is existing. Is"
                    + " the right volume mounted? To join a cluster, list its members in --initial-cluster. For a new"
                    + " cluster, set --initial-cluster-state=new" + MANUAL);
        }
    }

    /**
     * Blocks until the node has its data.
     *
     * @param onFounding see {@link MemberBootstrap#run(UserMachine, BiConsumer)}
     * @param onSignal ends the process if it is asked to stop in the meantime
     * @throws BadInputException if this node cannot become a member
     */
    void run(UserMachine machine, BiConsumer<Path, AuthState> onFounding, Runnable onSignal)
            throws InterruptedException {
        ShutdownHook hook = new ShutdownHook(onSignal);
        try {
            new MemberBootstrap(options, address, existing, LogStoreKind.LEVELDB, Optional.empty())
                    .run(machine, onFounding)
                    .ifPresent(refusal -> {
                        throw new BadInputException(refusal.situation() + ". " + explain(refusal.reason()) + MANUAL);
                    });
        } catch (StoreException e) {
            throw new BadInputException(e.getMessage(), e);
        } catch (IOException | IllegalArgumentException e) {
            throw new BadInputException("cannot start: " + e.getMessage(), e);
        } finally {
            hook.remove();
        }
    }

    private String explain(JoinReply.Refused refusal) {
        String add = "'seaworthy member add --peer " + address + "', and start this node again";
        return switch (refusal) {
            case NOT_ADDED -> "The cluster has no member at " + address + ". Run " + add;
            case HAS_RUN ->
                "Is the right volume mounted? A member that has lost its data cannot rejoin under its old id."
                        + " Run 'seaworthy member remove' for it and " + add;
            case NOT_CERTIFIED ->
                "Its peer certificate needs URI:seaworthy:node:ID, with the id of the member at " + address;
        };
    }
}
