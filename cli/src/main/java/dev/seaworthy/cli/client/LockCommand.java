package dev.seaworthy.cli.client;

import com.google.protobuf.ByteString;
import dev.seaworthy.cli.common.ClientOptions;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code seaworthy lock}: holds a lock, by itself or for a program. */
@Command(
        name = "lock",
        description = {
            "Wait for a lock in a running cluster and hold it until Ctrl-C, or while a program runs.",
            "Without a program, the key that stands for the lock is printed once it is held. A program finds it in "
                    + "SEAWORTHY_KEY, and in SEAWORTHY_REVISION a number that grows with every holder. If the lock is "
                    + "lost, the program and its descendants are killed. Options come before PROGRAM."
        },
        footer = "that of the program; 2 refused, 4 no member can be reached, or the lock was lost.")
public final class LockCommand implements Callable<Integer> {
    @Parameters(index = "0", paramLabel = "NAME", description = "The name of the lock, as UTF-8.")
    private String name;

    @Parameters(
            index = "1..*",
            paramLabel = "PROGRAM",
            parameterConsumer = ProgramArguments.class,
            description = "The program to run, and its arguments.")
    private List<String> program = List.of();

    @Mixin
    private HoldingOptions holding;

    @Mixin
    private ClientOptions options;

    @Override
    public Integer call() {
        ByteString lock = ByteString.copyFromUtf8(name);
        return options.run(client -> holding.hold(client, session -> session.lock(lock), program, options));
    }
}
