package dev.seaworthy.client;

import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * A library of which a framework may pin a version that is too old. Versions only explain a failure: an old one that
 * works is not refused. Immutable. Internal: not part of the supported API.
 *
 * @param artifact {@code group:artifact} of a jar that states its version
 * @param bom {@code group:artifact} of the BOM that pins all its jars
 */
@ApiStatus.Internal
public record RequiredLibrary(String name, String artifact, String bom, String versionMin) {
    private static final Pattern NUMBER = Pattern.compile("\\d{1,9}");

    public static final RequiredLibrary PROMETHEUS = new RequiredLibrary(
            "Prometheus", "io.prometheus:prometheus-metrics-core", "io.prometheus:prometheus-metrics-bom", "1.3.5");

    public static RequiredLibrary jackson(String versionMin) {
        return new RequiredLibrary(
                "Jackson", "com.fasterxml.jackson.core:jackson-core", "com.fasterxml.jackson:jackson-bom", versionMin);
    }

    /** @throws IllegalStateException with the remedy, if an old version of these libraries explains this failure */
    public static void diagnose(Throwable failure, RequiredLibrary... libraries) {
        if (!(failure instanceof LinkageError)) {
            return;
        }
        String findings =
                Stream.of(libraries).flatMap(it -> it.finding().stream()).collect(Collectors.joining(". "));
        if (!findings.isEmpty()) {
            throw new IllegalStateException(
                    findings + ". Spring Boot has suitable versions from release 3.4.4 on", failure);
        }
    }

    private Optional<String> finding() {
        return version()
                .filter(it -> Arrays.compare(numbersOf(it), numbersOf(versionMin)) < 0)
                .map(it -> name + " " + it + " (" + artifact + ") is too old, Seaworthy needs " + versionMin
                        + " or later: upgrade your framework, or import the BOM " + bom + ":" + versionMin
                        + " before that of the framework");
    }

    /** Empty if the jar was repackaged without it. */
    private Optional<String> version() {
        String resource = "META-INF/maven/" + artifact.replace(':', '/') + "/pom.properties";
        try (InputStream in = getClass().getClassLoader().getResourceAsStream(resource)) {
            Properties properties = new Properties();
            if (in != null) {
                properties.load(in);
            }
            return Optional.ofNullable(properties.getProperty("version"));
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }

    private static int[] numbersOf(String version) {
        return NUMBER.matcher(version)
                .results()
                .mapToInt(it -> Integer.parseInt(it.group()))
                .toArray();
    }
}
