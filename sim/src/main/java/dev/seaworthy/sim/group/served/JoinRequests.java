package dev.seaworthy.sim.group.served;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.server.group.HostMembership.Applicant;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.oracle.ghost.MemberName;
import dev.seaworthy.sim.world.World;
import java.util.List;

/**
 * The requests of a machine with an empty disk, which keeps asking all hosts to admit it. It checks that only a
 * committed member is admitted, and under its own node id.
 */
public final class JoinRequests {
    private static final int ROUNDS_PER_TIMEOUT = 3;

    private final ClientNetwork network;
    private final World world;
    private final Member member;
    private final Applicant applicant;
    private final Runnable onAdmitted;
    private boolean asking;
    private boolean ended;

    /** @param onAdmitted called at most once, in an event of its own */
    public JoinRequests(ClientNetwork network, Member member, Runnable onAdmitted) {
        this.network = network;
        this.member = member;
        this.onAdmitted = onAdmitted;
        world = network.world;
        boolean certified = world.draws(RandomStream.SERVER, member.nodeId(), member.diskId())
                .percent(50);
        applicant = new Applicant(
                addressOf(member.nodeId()), member.diskId(), certified ? List.of(member.nodeId()) : List.of());
    }

    /** The peer address of a machine. */
    public static String addressOf(long nodeId) {
        return "n" + nodeId;
    }

    /** Begins to ask, unless it has begun before. */
    public void begin() {
        if (!asking) {
            asking = true;
            askAll();
        }
    }

    /** Stops asking for good. */
    public void end() {
        ended = true;
    }

    private void askAll() {
        if (ended) {
            return;
        }
        for (int node = 1; node <= world.scenario().nodes(); node++) {
            ClientPort port = network.cluster.port(node);
            if (port != null) {
                port.execute(() -> port.core().hosts().onJoinRequest(applicant).ifPresent(id -> onAdmission(port, id)));
            }
        }
        world.after(world.timeoutNanos() / ROUNDS_PER_TIMEOUT, this::askAll);
    }

    private void onAdmission(ClientPort port, long nodeId) {
        if (nodeId != member.nodeId() || !network.catalog().whole().hadHosts(hosts -> hosts.contains(member))) {
            port.report(
                    "STRANGER_ADMITTED",
                    " admits ",
                    MemberName.in(member),
                    " as node ",
                    nodeId,
                    ", which the catalog has not committed");
        }
        world.after(world.scenario().network().delayMaxNanos(), () -> {
            if (!ended) {
                end();
                onAdmitted.run();
            }
        });
    }
}
