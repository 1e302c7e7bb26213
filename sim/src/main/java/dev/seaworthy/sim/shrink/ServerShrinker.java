package dev.seaworthy.sim.shrink;

import dev.seaworthy.server.port.ServerLimits;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.scenario.ServerSpec;
import java.util.ArrayList;
import java.util.List;

/** Simplifies the server of a scenario, one group of settings at a time, towards the plain one. */
final class ServerShrinker {
    /** The number of shares that {@link #withoutShare} knows. */
    private static final int SHARES = 18;

    private ServerShrinker() {}

    static List<Scenario> of(Scenario scenario) {
        ServerSpec spec = scenario.server();
        Simplification.Forms forms = new Simplification.Forms(scenario);
        if (spec == null) {
            return forms.all();
        }
        ServerSpec plain = ServerSpec.plain(scenario.progressUnitNanos());
        forms.add(draft -> draft.server = null);
        forms.add(draft -> draft.server = plain);
        forms.add(draft -> draft.server = spec.with(plain.limits(), plain.watchLimits()));
        forms.add(draft -> draft.server = spec.with(spec.limits(), plain.watchLimits()));
        for (ServerLimits limits : simplified(spec.limits(), plain.limits())) {
            forms.add(draft -> draft.server = spec.with(limits, spec.watchLimits()));
        }
        for (int share = 0; share < SHARES; share++) {
            ServerSpec without = withoutShare(spec, share);
            forms.add(draft -> draft.server = without);
        }
        return forms.all();
    }

    private static List<ServerLimits> simplified(ServerLimits now, ServerLimits plain) {
        List<ServerLimits> simplified = new ArrayList<>();
        for (int group = 0; group < ServerLimits.class.getRecordComponents().length; group++) {
            simplified.add(new ServerLimits(
                    (group == 0 ? plain : now).calls(),
                    (group == 1 ? plain : now).responses(),
                    (group == 2 ? plain : now).forwarding(),
                    (group == 3 ? plain : now).leases(),
                    (group == 4 ? plain : now).users(),
                    (group == 5 ? plain : now).storeBytesMax()));
        }
        return simplified;
    }

    private static ServerSpec withoutShare(ServerSpec spec, int share) {
        return new ServerSpec(
                spec.limits(),
                spec.watchLimits(),
                share == 0 ? List.of() : spec.relayNodes(),
                share == 1 ? 0 : spec.workerMeanNanos(),
                share == 2 ? 0 : spec.etcdClientPpm(),
                share == 3 ? 0 : spec.memberPpm(),
                share == 4 ? 0 : spec.maintenancePpm(),
                share == 5 ? 0 : spec.applicationPpm(),
                share == 6 ? 0 : spec.burstPpm(),
                share == 7 ? 0 : spec.cancelPpm(),
                share == 8 ? 0 : spec.slowReaderPpm(),
                share == 9 ? 0 : spec.valueBytesMax(),
                share == 10 ? null : spec.clusterIdChangeNanos(),
                share == 11 ? null : spec.attemptNanos(),
                share == 12 ? null : spec.standbyNanos(),
                share == 13 ? null : spec.requestFeatures(),
                share == 14 ? null : spec.storeLimits(),
                share == 15 ? null : spec.compaction(),
                share == 15 ? null : spec.newCluster(),
                share == 5 || share == 16 ? null : spec.application(),
                share == 17 ? null : spec.stress());
    }
}
