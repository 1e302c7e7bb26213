package dev.seaworthy.bench;

import dev.seaworthy.bench.checker.CheckerBench;
import dev.seaworthy.bench.engine.EngineBench;
import dev.seaworthy.bench.groups.EmbeddedBench;
import dev.seaworthy.bench.groups.GroupsBench;
import dev.seaworthy.bench.node.DurableBench;
import dev.seaworthy.bench.node.FootprintBench;
import dev.seaworthy.bench.node.ListsBench;
import dev.seaworthy.bench.node.NodeBench;
import dev.seaworthy.bench.node.RestartBench;
import dev.seaworthy.bench.node.StartBench;
import dev.seaworthy.bench.node.StoreBench;
import dev.seaworthy.bench.node.WatchBench;
import dev.seaworthy.bench.storage.StorageBench;
import dev.seaworthy.bench.typed.TypedBench;
import java.io.IOException;
import java.util.Arrays;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The command line of the benchmarks: one subcommand for each, and JMH. */
@Command(
        name = "bench",
        mixinStandardHelpOptions = true,
        description =
                "Benchmarks of Seaworthy. 'bench jmh' runs the microbenchmarks; 'bench jmh -h' lists its options.",
        subcommands = {
            CheckerBench.class,
            EmbeddedBench.class,
            EngineBench.class,
            FootprintBench.class,
            GroupsBench.class,
            ListsBench.class,
            NodeBench.class,
            RestartBench.class,
            StartBench.class,
            StorageBench.class,
            StoreBench.class,
            DurableBench.class,
            TypedBench.class,
            WatchBench.class
        })
public final class Main implements Runnable {
    private static final String JMH = "jmh";

    @Spec
    private CommandSpec spec;

    private Main() {}

    /**
     * Runs the benchmark named by the arguments and exits.
     *
     * @throws IOException if JMH cannot write its output
     */
    public static void main(String[] arguments) throws IOException {
        if (arguments.length > 0 && arguments[0].equals(JMH)) {
            org.openjdk.jmh.Main.main(Arrays.copyOfRange(arguments, 1, arguments.length));
            return;
        }
        System.exit(new CommandLine(new Main())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .execute(arguments));
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "which benchmark?");
    }
}
