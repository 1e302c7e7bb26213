package dev.seaworthy.cli.client;

import java.util.ArrayList;
import java.util.List;
import java.util.Stack;
import picocli.CommandLine.IParameterConsumer;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;

/** Takes everything from the name of a program on as its command line, also what looks like our own options. */
final class ProgramArguments implements IParameterConsumer {
    @Override
    @SuppressWarnings("JdkObsolete") // picocli passes a Stack.
    public void consumeParameters(Stack<String> arguments, ArgSpec program, CommandSpec command) {
        List<String> words = new ArrayList<>();
        while (!arguments.isEmpty()) {
            words.add(arguments.pop());
        }
        program.setValue(words);
    }
}
