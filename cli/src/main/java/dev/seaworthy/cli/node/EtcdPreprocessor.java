package dev.seaworthy.cli.node;

import dev.seaworthy.cli.etcdflags.EtcdArguments;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Stack;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;

/** Takes etcd's flags, which have Go's syntax, out of the command line of a node before picocli parses it. */
final class EtcdPreprocessor implements IParameterPreprocessor {
    @Override
    @SuppressWarnings("JdkObsolete") // Picocli's interface has a Stack.
    public boolean preprocess(Stack<String> stack, CommandSpec command, ArgSpec unused, Map<String, Object> info) {
        List<String> arguments = new ArrayList<>(stack);
        Collections.reverse(arguments);
        EtcdArguments split = EtcdArguments.split(arguments, NodeConfigKeys.sharedWithEtcd());
        ((NodeCommand) command.userObject()).options.etcdArguments = split;
        stack.clear();
        stack.addAll(split.rest());
        Collections.reverse(stack);
        return false;
    }
}
