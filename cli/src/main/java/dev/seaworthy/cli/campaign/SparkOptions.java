package dev.seaworthy.cli.campaign;

import dev.seaworthy.cli.common.BadInputException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Option;

/** The options that say how a campaign is submitted to Spark. */
final class SparkOptions {
    @Option(
            names = "--master",
            paramLabel = "URL",
            description = "Run on this Spark cluster, such as spark://host:7077 or yarn, with the Spark in SPARK_HOME; "
                    + "default: on this machine, without Spark.")
    private String master;

    @Option(names = "--conf", paramLabel = "KEY=VALUE", description = "A setting of Spark; may be repeated.")
    private Map<String, String> settings = new LinkedHashMap<>();

    @Option(
            names = "--heap",
            paramLabel = "SIZE",
            description = "On Spark, the heap for each task, beside the executor's own; default: 1g.")
    private String heap;

    boolean isWanted() {
        if (master == null && (heap != null || !settings.isEmpty())) {
            throw new BadInputException("--conf and --heap apply only to Spark: add --master");
        }
        return master != null;
    }

    /** The heap of a worker, as {@code -Xmx} takes it. */
    String heap() {
        if (heap != null && !heap.matches("[1-9]\\d{2,5}[mM]|[1-9]\\d{0,3}[gG]")) {
            throw new BadInputException("--heap takes a size from 100m, such as 512m or 8g, not '" + heap + "'");
        }
        return heap == null ? "1g" : heap;
    }

    /**
     * The command that starts the application of the module {@code spark}.
     *
     * @throws BadInputException if Spark or the application is not there
     */
    List<String> submitCommand() {
        String home = System.getenv().getOrDefault("SPARK_HOME", "");
        Path submit = Path.of(home, "bin", "spark-submit");
        if (home.isEmpty() || !Files.isExecutable(submit)) {
            throw new BadInputException("there is no " + submit + ": set SPARK_HOME to the Spark 4 of the cluster");
        }
        Path application = Path.of(System.getProperty("seaworthy.spark", "seaworthy-spark.jar"));
        if (!Files.isRegularFile(application)) {
            throw new BadInputException("there is no " + application + ": use a checkout or a release archive");
        }
        List<String> command =
                new ArrayList<>(List.of(submit.toString(), "--master", master, "--deploy-mode", "client"));
        settings.forEach((key, value) -> command.addAll(List.of("--conf", key + "=" + value)));
        command.add(application.toString());
        return command;
    }
}
