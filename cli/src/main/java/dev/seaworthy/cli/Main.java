package dev.seaworthy.cli;

import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.CommandContext;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.cli.common.Heap;
import dev.seaworthy.cli.common.OptionDefaults;
import dev.seaworthy.cli.common.TerminalEscaper;
import dev.seaworthy.cli.common.Terminals;
import dev.seaworthy.cli.common.TlsOptions;
import dev.seaworthy.cli.common.Version;
import dev.seaworthy.cli.node.NodeCommand;
import dev.seaworthy.cli.node.NodeDefaults;
import dev.seaworthy.node.transport.PemText;
import java.io.BufferedWriter;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;
import picocli.CommandLine.UnmatchedArgumentException;

/** The command line: reads the arguments, runs the command they name, ends with its exit code. */
@Command(
        name = "seaworthy",
        description = "A Raft engine for the JVM, tested by deterministic simulation.",
        commandListHeading = "%nCommands:%n",
        footer = {"", "'seaworthy COMMAND --help' describes a command and its options."})
public final class Main implements Runnable {
    private static final String DEBUG = "SEAWORTHY_DEBUG";

    @Spec
    private CommandSpec spec;

    private Main() {}

    /** Runs the command and ends the JVM. */
    public static void main(String[] arguments) {
        System.exit(execute(arguments));
    }

    /** Runs the command on the standard streams, and returns its exit code. */
    static int execute(String[] arguments) {
        // Before any class of the engine is loaded: its assertions are part of what the simulator looks for.
        Main.class.getClassLoader().setPackageAssertionStatus("dev.seaworthy", true);
        boolean colours = Terminals.isTerminal(Terminals.OUTPUT) && System.getenv("NO_COLOR") == null;
        CommandContext context = new CommandContext(
                new ToolCommands.LazySimulator(),
                System::nanoTime,
                () -> ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime(),
                Runtime.getRuntime().availableProcessors(),
                Optional.ofNullable(System.getProperty("seaworthy.home"))
                        .map(home -> Path.of(home).toAbsolutePath().normalize()),
                Terminals.isTerminal(Terminals.ERROR),
                colours);
        boolean isNode = isNode(arguments);
        OutputStream error = stream(FileDescriptor.err, isNode);
        PrintWriter out = utf8(stream(FileDescriptor.out, isNode));
        PrintWriter err = utf8(error);
        if (isNode) {
            // The log and the libraries write here.
            System.setErr(new PrintStream(error, true, StandardCharsets.UTF_8));
        }
        int code = ExitCode.INTERNAL_ERROR;
        try {
            if (WindowsArguments.areAltered()) {
                err.println("seaworthy: " + WindowsArguments.REMEDY);
                return ExitCode.BAD_INPUT;
            }
            code = commandLine(context, arguments).setOut(out).setErr(err).execute(arguments);
        } catch (Error failure) {
            // Not an Exception, so picocli lets it pass, and the JVM would end with the exit code of a violation.
            reportCrash("seaworthy", failure, err);
        } finally {
            out.flush();
            err.flush();
            if (isNode) {
                // Waits until everything has been written.
                out.close();
                err.close();
            }
        }
        return code;
    }

    private static boolean isNode(String[] arguments) {
        return arguments.length > 0 && arguments[0].equals(NodeCommand.NAME);
    }

    /** A node must not block on a slow or absent reader of its log: that would stall its replica. */
    private static OutputStream stream(FileDescriptor to, boolean isNode) {
        OutputStream stream = new FileOutputStream(to);
        return isNode ? new BackgroundOutput(stream, BackgroundOutput.BYTES_MAX) : stream;
    }

    /** The command with all its subcommands, for this context. */
    public static CommandLine commandLine(CommandContext context) {
        return commandLine(context, new String[0]);
    }

    /** Builds only the operator's command that the arguments name, or only the tools: all take half a second. */
    static CommandLine commandLine(CommandContext context, String[] arguments) {
        CommandLine main = new CommandLine(new Main());
        boolean named = arguments.length > 0 && OperatorCommands.NAMES.contains(arguments[0]);
        if (!named) {
            ToolCommands.addTo(main, context, Main.class);
        }
        if (arguments.length == 0 || !main.getSubcommands().containsKey(arguments[0])) {
            for (String name : named ? List.of(arguments[0]) : OperatorCommands.NAMES) {
                main.addSubcommand(OperatorCommands.create(name, context));
            }
        }
        addHelp(main);
        main.setColorScheme(CommandLine.Help.defaultColorScheme(context.colours() ? Ansi.ON : Ansi.OFF));
        main.setUsageHelpAutoWidth(false);
        Map<String, String> environment = System.getenv();
        main.setDefaultValueProvider(
                new OptionDefaults(option -> TlsOptions.fromEnvironment(environment, option.longestName())));
        CommandLine node = main.getSubcommands().get(NodeCommand.NAME);
        if (node != null) {
            node.setDefaultValueProvider(new OptionDefaults(new NodeDefaults(environment)::of));
        }
        main.setParameterExceptionHandler(Main::onBadArguments);
        main.setExecutionExceptionHandler(Main::onFailure);
        return main;
    }

    /**
     * Every command can be asked what it does, and which version it is. A command that is a method must also declare
     * {@code mixinStandardHelpOptions}, because picocli matches its parameters by position.
     */
    private static void addHelp(CommandLine command) {
        command.getCommandSpec().mixinStandardHelpOptions(true).versionProvider(new Version());
        for (CommandLine subcommand : command.getSubcommands().values()) {
            UsageMessageSpec usage = subcommand.getCommandSpec().usageMessage();
            if (usage.footer().length > 0) {
                usage.footerHeading("%nExit codes: ");
            }
            addHelp(subcommand);
        }
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "expected a command");
    }

    private static int onBadArguments(ParameterException failure, String[] arguments) {
        CommandLine command = failure.getCommandLine();
        if (failure.getCause() instanceof BadInputException elsewhere) {
            // Not on the command line, but in what completes it.
            return onFailure(elsewhere, command, null);
        }
        PrintWriter err = command.getErr();
        err.println(name(command) + ": " + sanitize(failure.getMessage()));
        if (!UnmatchedArgumentException.printSuggestions(failure, err) && command.getParent() == null) {
            command.usage(err);
        } else {
            err.println("See '" + name(command) + " --help'.");
        }
        err.flush();
        return ExitCode.BAD_INPUT;
    }

    private static int onFailure(Exception failure, CommandLine command, ParseResult arguments) {
        PrintWriter err = command.getErr();
        if (failure instanceof BadInputException
                && Heap.exhaustionBehind(failure).isEmpty()) {
            err.println(name(command) + ": " + sanitize(failure.getMessage()));
            err.flush();
            return ExitCode.BAD_INPUT;
        }
        reportCrash(name(command), failure, err);
        return ExitCode.INTERNAL_ERROR;
    }

    private static void reportCrash(String name, Throwable failure, PrintWriter err) {
        Optional<OutOfMemoryError> full = Heap.exhaustionBehind(failure);
        if (full.isPresent()) {
            err.println(name + ": out of memory (" + full.get().getMessage() + ") with a heap of " + Heap.maxMegabytes()
                    + " MB: give it a larger one, as with SEAWORTHY_JAVA_OPTS=-Xmx" + largerHeapGigabytes() + "g");
            err.flush();
            return;
        }
        boolean debug = System.getenv(DEBUG) != null;
        String hint = debug ? "" : " (" + DEBUG + "=1 prints the stack trace)";
        err.println(name + ": this is a bug in seaworthy: " + sanitize(failure.toString()) + hint);
        if (debug) {
            failure.printStackTrace(err);
        }
        err.flush();
    }

    private static long largerHeapGigabytes() {
        return Math.max(4, 2 * Heap.maxMegabytes() / 1024 + 1);
    }

    /** A message as it may be printed: arguments may have got into it. */
    private static String sanitize(String message) {
        return PemText.isIn(String.valueOf(message))
                ? "an argument is the text of a certificate or key (not shown here), which belongs in a file"
                : TerminalEscaper.inMessages().text(message);
    }

    private static String name(CommandLine command) {
        return command.getCommandSpec().qualifiedName();
    }

    private static PrintWriter utf8(OutputStream stream) {
        return new PrintWriter(new BufferedWriter(new OutputStreamWriter(stream, StandardCharsets.UTF_8)));
    }
}
