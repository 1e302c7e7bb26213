package dev.seaworthy.cli.check;

import dev.seaworthy.checker.IsolationLevel;
import dev.seaworthy.cli.common.BadInputException;
import java.util.Optional;

/**
 * What a history has to satisfy.
 *
 * @param level empty for the strongest one that the file can show
 * @param requiresCoverage whether a pass that covers next to nothing is UNKNOWN instead
 * @param acceptsNoSuccess whether a history passes in which no operation has succeeded
 * @param acceptsNecessary whether UNKNOWN succeeds if the necessary conditions hold
 */
record CheckRules(
        Optional<IsolationLevel> level, boolean requiresCoverage, boolean acceptsNoSuccess, boolean acceptsNecessary) {
    static final CheckRules DEFAULT = new CheckRules(Optional.empty(), false, false, false);

    /** @throws BadInputException if the level needs real time, which the file lacks */
    IsolationLevel levelFor(CheckInput input, boolean checksSessions) {
        if (!input.timeline().lacksInvocations()) {
            return level.orElse(IsolationLevel.STRICT_SERIALIZABLE);
        } else if (level.equals(Optional.of(IsolationLevel.STRICT_SERIALIZABLE))) {
            throw new BadInputException(input.file()
                    + ": the file has no invocations, so it does not show real time; choose a weaker --isolation");
        }
        return level.orElse(checksSessions ? IsolationLevel.STRONG_SESSION_SERIALIZABLE : IsolationLevel.SERIALIZABLE);
    }
}
