package dev.seaworthy.bench;

import dev.seaworthy.bench.checker.CheckerBench;
import dev.seaworthy.bench.embedded.EmbeddedBench;
import dev.seaworthy.bench.embedded.GroupsBench;
import dev.seaworthy.bench.node.LargeStoreBench;
import dev.seaworthy.bench.node.NodeBench;
import dev.seaworthy.bench.node.RestartBench;
import dev.seaworthy.bench.node.WatchBench;
import dev.seaworthy.bench.placement.PlacementBench;
import dev.seaworthy.bench.scan.ScanBench;
import dev.seaworthy.bench.typed.TypedBench;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The command line of the benchmarks: one subcommand for each. */
@Command(
        name = "bench",
        mixinStandardHelpOptions = true,
        description = "Benchmarks of Seaworthy.",
        subcommands = {
            CheckerBench.class,
            EmbeddedBench.class,
            GroupsBench.class,
            LargeStoreBench.class,
            NodeBench.class,
            PlacementBench.class,
            RestartBench.class,
            TypedBench.class,
            WatchBench.class,
            ScanBench.class
        })
public final class Main implements Runnable {
    @Spec
    private CommandSpec spec;

    private Main() {}

    /** Runs the benchmark named by the arguments and exits. */
    public static void main(String[] arguments) {
        System.exit(new CommandLine(new Main())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .execute(arguments));
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "which benchmark?");
    }
}
