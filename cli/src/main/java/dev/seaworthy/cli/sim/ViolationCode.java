package dev.seaworthy.cli.sim;

import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.sim.campaign.CampaignResult;
import java.util.List;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The exit code for a violation. A scheduler needs another one than 1, with which a JVM that crashes ends, too. */
final class ViolationCode {
    @Option(
            names = "--violation-exit-code",
            paramLabel = "N",
            converter = Converter.class,
            description = "The exit code if a property was violated, from 1 to 99; default: 1, with which a JVM ends, "
                    + "too, if it lacks native memory.")
    private int code = ExitCode.FOUND;

    /** The exit code of a campaign. A violation is an answer even if results are missing. */
    int exitCode(CampaignResult result, List<String> missing) {
        if (!result.isClean()) {
            return code;
        }
        return missing.isEmpty() ? ExitCode.CLEAN : ExitCode.UNKNOWN;
    }

    static final class Converter implements ITypeConverter<Integer> {
        @Override
        public Integer convert(String text) {
            if (!text.matches("[1-9][0-9]?")) {
                throw new TypeConversionException("expected a number from 1 to 99, not '" + text + "'");
            }
            return Integer.valueOf(text);
        }
    }
}
