package dev.seaworthy.sim.application;

import dev.seaworthy.engine.application.ApplicationCommand;
import dev.seaworthy.engine.application.HostedApplication;

/**
 * What an entry demands of the code of every replica that applies it.
 *
 * @param outcomes whether it is the switch to outcomes, which asks no member. The machines with the previous code,
 *     whose release had none, are upgraded at that moment
 */
public record CodeRequirement(int version, boolean outcomes, boolean followsCommands) {
    /** Null if the entry demands nothing. */
    public static CodeRequirement of(byte[] entry) {
        ApplicationCommand command = ApplicationCommand.decode(entry);
        if (command instanceof ApplicationCommand.EnableOutcomes enable) {
            return new CodeRequirement(1, true, enable.afterCommands());
        }
        return command instanceof ApplicationCommand.Upgrade upgrade
                ? new CodeRequirement(upgrade.version(), false, false)
                : null;
    }

    public boolean isMetBy(HostedApplication application) {
        return application.supportedVersion() >= version && (!outcomes || application.evaluator() != null);
    }
}
