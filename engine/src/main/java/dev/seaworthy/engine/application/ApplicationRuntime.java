package dev.seaworthy.engine.application;

import dev.seaworthy.engine.host.ReplicaExtension;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/** Assembles the extensions with which a replica runs an application. */
public final class ApplicationRuntime {
    private ApplicationRuntime() {}

    /** Returns new extensions for one replica, which has to announce {@link HostedApplication#capabilities}. */
    public static List<ReplicaExtension> extensions(
            HostedApplication application, CommandPrefix prefix, LongSupplier epochMillis) {
        List<ReplicaExtension> all = new ArrayList<>(application.extensions());
        all.add(new TimerScheduler(application, prefix));
        all.add(new VersionNegotiator(application, prefix));
        all.add(new CommandStamper(application, prefix, epochMillis));
        return all;
    }
}
