package dev.seaworthy.cli.node;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads a duration as etcd's flags have it, in Go's syntax: {@code 5s}, {@code 1.5h}, {@code 10m0s}. */
final class GoDurationConverter implements ITypeConverter<Duration> {
    private static final Pattern TERM = Pattern.compile("\\G(\\d+\\.?\\d*|\\.\\d+)(ns|us|µs|ms|s|m|h)");

    @Override
    public Duration convert(String text) {
        BigDecimal nanos = BigDecimal.ZERO;
        int end = 0;
        for (Matcher term = TERM.matcher(text); term.find(); end = term.end()) {
            BigDecimal unitNanos = BigDecimal.valueOf(unit(term.group(2)).toNanos(1));
            nanos = nanos.add(new BigDecimal(term.group(1)).multiply(unitNanos));
        }
        if (end == 0 || end < text.length()) {
            throw new TypeConversionException("'" + text + "' is not a duration; expected numbers with the units "
                    + "ms, s, m or h, as in 5s or 1m30s");
        }
        return Duration.ofNanos(nanos.min(BigDecimal.valueOf(Long.MAX_VALUE)).longValue());
    }

    private static TimeUnit unit(String name) {
        return switch (name) {
            case "h" -> TimeUnit.HOURS;
            case "m" -> TimeUnit.MINUTES;
            case "s" -> TimeUnit.SECONDS;
            case "ms" -> TimeUnit.MILLISECONDS;
            case "ns" -> TimeUnit.NANOSECONDS;
            default -> TimeUnit.MICROSECONDS;
        };
    }
}
