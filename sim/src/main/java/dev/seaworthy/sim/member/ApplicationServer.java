package dev.seaworthy.sim.member;

import dev.seaworthy.engine.application.ApplicationCommand;
import dev.seaworthy.engine.digest.DigestChecker;
import dev.seaworthy.engine.host.ProposalOutcome;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.engine.session.SessionCommand;
import dev.seaworthy.kv.members.CompositeStateMachine;
import dev.seaworthy.server.ServerCore;
import dev.seaworthy.server.api.ApplicationRequest;
import dev.seaworthy.server.api.Call;
import dev.seaworthy.server.api.CallHandle;
import dev.seaworthy.server.api.Credentials;
import dev.seaworthy.server.port.ServerObserver;
import dev.seaworthy.server.port.ServerOptions;
import dev.seaworthy.server.port.ServerPorts;
import dev.seaworthy.sim.client.ClientReply;
import dev.seaworthy.sim.client.ClientRequest;
import dev.seaworthy.sim.client.LibraryClient;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.server.SimCryptography;
import dev.seaworthy.sim.world.World;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/** Production's server core around a user's state machine in one process, as in a {@code RaftServer}. */
final class ApplicationServer implements ServerObserver {
    private final World world;
    private final NodeApplication application;
    final ServerCore core;

    ApplicationServer(
            World world, SimNode node, int incarnation, Function<StateMachine, Optional<DigestChecker>> digests) {
        this.world = world;
        application = node.application();
        DrawSequence draws = world.draws(RandomStream.SERVER, node.id, incarnation);
        ServerOptions options = new ServerOptions(
                LibraryClient.CLUSTER_ID,
                draws.between(1, Long.MAX_VALUE),
                world.scenario().server().limits(),
                new TreeMap<>(),
                new TreeMap<>(),
                ServerOptions.Advertised.DEFAULT,
                false,
                null);
        // The calls of an application need no workers, passwords or URLs.
        ServerPorts ports = new ServerPorts(
                null,
                new SimCryptography(draws),
                url -> null,
                this,
                node.clock()::epochMillis,
                node.application().evaluation(incarnation));
        CompositeStateMachine machine =
                new CompositeStateMachine(records -> {}, node.application().hosted());
        core = new ServerCore(options, machine, ports, digests.apply(machine));
    }

    /** Submits a client's request as a call. */
    void submit(ClientRequest request, Consumer<ClientReply> done) {
        if (request.kind() == ClientRequest.Kind.PROPOSAL) {
            ApplicationCommand.Submit command = (ApplicationCommand.Submit) ApplicationCommand.decode(request.body());
            submit(
                    request,
                    new ApplicationRequest.Submit(
                            SessionCommand.decode(command.sessionCommand()),
                            LibraryClient.CLUSTER_ID,
                            command.version()),
                    response -> response.reply().encode(),
                    done);
        } else {
            submit(
                    request,
                    new ApplicationRequest.Query(request.body(), request.kind() == ClientRequest.Kind.LOCAL_READ),
                    answer -> answer,
                    done);
        }
    }

    private <R> void submit(
            ClientRequest request, ApplicationRequest<R> call, Function<R, byte[]> encode, Consumer<ClientReply> done) {
        CallHandle[] handle = new CallHandle[1];
        handle[0] = core.submit(Call.of(call, Credentials.NONE, request.client()), (outcome, reserved) -> {
            if (reserved) {
                core.close(handle[0]);
            }
            done.accept(ClientReply.of(request, outcome.map(encode)));
        });
    }

    @Override
    public void onProposing(byte[] command) {
        application.onProposing();
    }

    @Override
    public void onProposalOutcome(ProposalOutcome outcome, long nanos) {
        application.onProposalEnded();
    }

    @Override
    public void onBug(RuntimeException bug) {
        // Reported like every other exception of the code under test, unless an oracle sees its effect first.
        world.onThrown(bug);
        world.after(0, () -> {
            throw bug;
        });
    }
}
