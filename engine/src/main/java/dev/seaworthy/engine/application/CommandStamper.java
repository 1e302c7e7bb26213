package dev.seaworthy.engine.application;

import dev.seaworthy.engine.evaluation.Evaluator;
import dev.seaworthy.engine.evaluation.Headroom;
import dev.seaworthy.engine.host.ExtensionHost;
import dev.seaworthy.engine.host.ProposalStamper;
import dev.seaworthy.engine.host.ReplicaExtension;
import dev.seaworthy.engine.machine.LeaderStamp;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Implements {@link dev.seaworthy.engine.machine.CommandHandler#usesStamps}. */
final class CommandStamper implements ReplicaExtension, ProposalStamper {
    private final HostedApplication application;
    private final CommandPrefix prefix;
    private final LongSupplier epochMillis;
    private ExtensionHost host;
    private long savedSchemaIndex;

    CommandStamper(HostedApplication application, CommandPrefix prefix, LongSupplier epochMillis) {
        this.application = application;
        this.prefix = prefix;
        this.epochMillis = epochMillis;
    }

    @Override
    public void start(ExtensionHost started) {
        host = started;
    }

    @Override
    public Optional<byte[]> stamp(byte[] command) {
        return application
                .stampSchema()
                .filter(schema -> prefix.matches(command) && !application.view().hasOutcomes())
                .map(schema -> new LeaderStamp(host.core().term(), epochMillis.getAsLong(), schema))
                .map(stamp -> prefix.add(new StampedCommand(stamp, prefix.remove(command)).encode()));
    }

    /** What a stamp would tell the calls that are evaluated now. */
    Evaluator.Basis basis(Headroom headroom) {
        return new Evaluator.Basis(application.view().version(), host.core().term(), epochMillis.getAsLong(), headroom);
    }

    @Override
    public void afterRun() {
        if (application.schemaIndex() > savedSchemaIndex) {
            savedSchemaIndex = application.schemaIndex();
            host.replica().takeSnapshot(index -> {});
        }
    }
}
