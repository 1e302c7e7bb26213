package dev.seaworthy.bench.checker;

import dev.seaworthy.checker.Keyword;
import dev.seaworthy.checker.Operation;
import dev.seaworthy.checker.RegisterAction;
import dev.seaworthy.checker.RegisterLike;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Another checker, run as a command whose arguments are a time limit in seconds and a file. It prints {@code Ok},
 * {@code Illegal} or {@code Unknown}, and the nanoseconds it took to decide, excluding reading, in its fastest round.
 * Like {@link InProcessTimer}, it repeats the decision at least three times and for at least 50 ms, unless a round
 * takes more than a second.
 *
 * <p>The file's first line contains the type of the values ({@code ints} or {@code strings}) and the initial value.
 * Each further line describes an operation: process, invocation, completion (negative: never), key, action, and one or
 * two values, separated by tabs. The action is {@code read} (returned the value), {@code write}, {@code cas} (replaced
 * the first value by the second), {@code differs} (found another value than this) or {@code append}.
 *
 * @param command the command
 * @param limitSeconds the time limit
 */
record ExternalChecker(String command, int limitSeconds) {
    private static final TimedVerdict NONE = new TimedVerdict("not asked", false, 0);

    /** Measures the other checker. There is no verdict if the file format cannot express the history. */
    TimedVerdict measure(BenchHistory subject) throws IOException {
        Path file = Files.createTempFile("history", ".txt");
        try {
            if (!(subject.model() instanceof RegisterLike<?> model) || !write(file, subject, model)) {
                return NONE;
            }
            return runChecker(file);
        } finally {
            Files.delete(file);
        }
    }

    private TimedVerdict runChecker(Path file) throws IOException {
        Process process = new ProcessBuilder(command, Integer.toString(limitSeconds), file.toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String line;
        try (BufferedReader reader =
                new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
            line = reader.readLine();
        }
        if (line == null) {
            return new TimedVerdict("died", false, 0);
        }
        String[] words = line.split(" ", -1);
        return new TimedVerdict(words[0], !words[0].equals("Unknown"), Long.parseLong(words[1]));
    }

    /** Writes the history; returns false if the format cannot express one of its operations. */
    private static <S> boolean write(Path file, BenchHistory subject, RegisterLike<S> model) throws IOException {
        boolean appends = subject.history().operations().stream()
                .anyMatch(operation -> operation.function().equals("append"));
        Map<Object, Integer> numbers = new HashMap<>();
        List<String> lines = new ArrayList<>();
        lines.add((appends ? "strings" : "ints") + "\t" + formatValue(model.initial(), appends, numbers));
        for (Operation operation : subject.history().operations()) {
            if (operation.isFail() || operation.isInfo() && model.isReadOnly(operation)) {
                continue;
            }
            String formatted = formatOperation(model, operation, appends, numbers);
            if (formatted.isEmpty()) {
                return false;
            }
            long completion = operation.isInfo() ? -1 : operation.completion();
            lines.add(operation.process() + "\t" + operation.invocation() + "\t" + completion + "\t" + operation.key()
                    + "\t" + formatted);
        }
        try (Writer writer = Files.newBufferedWriter(file, StandardCharsets.UTF_8)) {
            for (String line : lines) {
                writer.append(line).append('\n');
            }
        }
        return true;
    }

    private static <S> String formatOperation(
            RegisterLike<S> model, Operation operation, boolean appends, Map<Object, Integer> numbers) {
        RegisterAction action = model.actionOf(operation);
        return switch (action.kind()) {
            case READ -> "read\t" + formatValue(action.expected(), appends, numbers);
            case WRITE -> "write\t" + formatValue(action.value(), appends, numbers);
            case REPLACE ->
                "cas\t" + formatValue(action.expected(), appends, numbers) + "\t"
                        + formatValue(action.value(), appends, numbers);
            case DIFFERS -> "differs\t" + formatValue(action.expected(), appends, numbers);
            default -> operation.function().equals("append") ? "append\t" + operation.input() : "";
        };
    }

    private static String formatValue(Object value, boolean appends, Map<Object, Integer> numbers) {
        if (appends) {
            return value.equals(Keyword.ABSENT) ? "" : value.toString();
        }
        return Integer.toString(numbers.computeIfAbsent(value, seen -> numbers.size()));
    }
}
