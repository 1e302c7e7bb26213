package dev.seaworthy.service.application;

import dev.seaworthy.engine.durable.DurableObserver;
import dev.seaworthy.engine.durable.Manifest;
import dev.seaworthy.engine.durable.NoSpaceException;
import dev.seaworthy.node.transport.Complaints;
import dev.seaworthy.service.ops.DurableMeters;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes the events of a durable state machine on to the log and the metrics. */
final class DurableEvents implements DurableObserver {
    private static final Logger LOG = LoggerFactory.getLogger(DurableEvents.class);

    private final String subject;
    private final String onHalt;
    private final DurableMeters meters;
    private final Complaints warnings = new Complaints(System::nanoTime, LOG::warn);

    /**
     * @param subject names the replica in the log
     * @param onHalt what a fatal failure means, and its remedy
     */
    DurableEvents(String subject, String onHalt, DurableMeters meters) {
        this.subject = subject;
        this.onHalt = onHalt;
        this.meters = meters;
    }

    @Override
    public void onCommitted(long index, int commands) {
        meters.recordTransaction(commands);
    }

    @Override
    public void onSynced(long index) {
        meters.recordSync(index);
    }

    @Override
    public void onCheckpoint(Manifest manifest) {
        meters.recordCheckpoint();
        log("has written", manifest);
    }

    @Override
    public void onFetching(Manifest manifest) {
        log("fetches", manifest);
    }

    @Override
    public void onBlock(int bytes, boolean reused) {
        meters.recordBlock(bytes, reused);
    }

    @Override
    public void onInstalled(Manifest manifest) {
        meters.recordInstallation(manifest.lastCommand());
        log("has installed", manifest);
    }

    private void log(String action, Manifest manifest) {
        LOG.info(
                "{} {} a checkpoint of {} bytes, up to entry {}",
                subject,
                action,
                manifest.bytes(),
                manifest.coveredIndex());
    }

    @Override
    public void onFailure(String action, Throwable cause, boolean fatal) {
        meters.recordFailure();
        String message = subject + ": the durable state machine failed while " + action;
        if (fatal) {
            LOG.error("{}. {}", message, onHalt, cause);
        } else if (cause instanceof NoSpaceException) {
            warnings.say(action, subject + ": " + cause.getMessage(), LOG::warn);
        } else {
            // Clients can make queries fail at any rate.
            warnings.say(action + cause.getClass().getName(), message, line -> LOG.warn(line, cause));
        }
    }
}
