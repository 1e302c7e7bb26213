package dev.seaworthy.engine.application;

import dev.seaworthy.engine.entry.Encodable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;

/**
 * The replicated state that the engine keeps for an application, besides its sessions. Immutable.
 *
 * @param version the cluster's version of the application
 * @param outcomes null while every replica runs every command
 */
public record ApplicationView(int version, TimerTable timers, EventLog events, OutcomeChain outcomes)
        implements Encodable {
    /** The state before the first command. */
    public static final ApplicationView INITIAL = new ApplicationView(1, TimerTable.EMPTY, EventLog.EMPTY, null);

    /** Whether there never was an upgrade, a timer or an event, so that release 0.2.0 could apply the log. */
    public boolean isInitial() {
        return version == 1 && !timers.wasUsed() && events.next() == 1 && !hasOutcomes();
    }

    /** Whether the cluster has switched to outcomes, so that only its leader runs the user's code. */
    public boolean hasOutcomes() {
        return outcomes != null;
    }

    ApplicationView withVersion(int changed) {
        return new ApplicationView(changed, timers, events, outcomes);
    }

    ApplicationView withOutcomes(OutcomeChain changed) {
        return new ApplicationView(version, timers, events, changed);
    }

    ApplicationView withTimers(TimerTable changed) {
        return new ApplicationView(version, changed, events, outcomes);
    }

    ApplicationView withEvents(EventLog changed) {
        return new ApplicationView(version, timers, changed, outcomes);
    }

    @Override
    public void writeTo(DataOutputStream out) throws IOException {
        out.writeInt(version);
        timers.writeTo(out);
        events.writeTo(out);
        if (hasOutcomes()) {
            outcomes.writeTo(out);
        }
    }

    static ApplicationView read(DataInputStream in, boolean hasOutcomes) throws IOException {
        return new ApplicationView(
                in.readInt(), TimerTable.read(in), EventLog.read(in), hasOutcomes ? OutcomeChain.read(in) : null);
    }
}
