package dev.seaworthy.engine.application;

import dev.seaworthy.engine.evaluation.EvaluationPorts;
import dev.seaworthy.engine.host.ReplicaExtension;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/** Assembles the extensions with which a replica runs an application. */
public final class ApplicationRuntime {
    private ApplicationRuntime() {}

    /** Returns new extensions for one replica, which has to announce {@link HostedApplication#capabilities}. */
    public static List<ReplicaExtension> extensions(
            HostedApplication application, CommandPrefix prefix, LongSupplier epochMillis, EvaluationPorts ports) {
        List<ReplicaExtension> all = new ArrayList<>(application.extensions(prefix, ports));
        VersionNegotiator versions = new VersionNegotiator(application, prefix);
        CommandStamper stamper = new CommandStamper(application, prefix, epochMillis);
        all.add(new TimerScheduler(application, prefix));
        all.add(versions);
        all.add(stamper);
        if (application.evaluator() != null) {
            StateBudgetTracker budget = new StateBudgetTracker(application, ports.process());
            // The proposer's jobs depend on what these two have seen in the same run.
            all.add(budget);
            all.add(new BackgroundQueries(application, prefix));
            all.add(new EvaluatingProposer(application, prefix, ports, versions, stamper, budget));
        }
        return all;
    }
}
