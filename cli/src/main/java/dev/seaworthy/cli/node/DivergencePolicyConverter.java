package dev.seaworthy.cli.node;

import dev.seaworthy.engine.condition.DivergencePolicy;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads the value of {@code --divergence-policy}. */
final class DivergencePolicyConverter implements ITypeConverter<DivergencePolicy> {
    @Override
    public DivergencePolicy convert(String text) {
        return switch (text) {
            case "report" -> DivergencePolicy.REPORT;
            case "halt-on-state" -> DivergencePolicy.HALT_ON_STATE;
            case "halt-on-any" -> DivergencePolicy.HALT_ON_ANY;
            default ->
                throw new TypeConversionException("expected report, halt-on-state or halt-on-any, not '" + text + "'");
        };
    }
}
