package dev.seaworthy.sim.event;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the frames of a stack that a reader needs: those of a user's code, or of production's. Stateless. */
public final class Stacks {
    private static final Predicate<String> IS_OF_JDK =
            Pattern.compile("^(java|javax|jdk|sun)\\.").asPredicate();
    private static final Predicate<String> IS_OF_PRODUCTION = Pattern.compile(
                    "^dev\\.seaworthy\\.(engine|storage|kv|server|retry|typed|junit\\.typed)\\.")
            .asPredicate();
    private static final String SIMULATOR = "dev.seaworthy.sim.";
    private static final Pattern TEMPORARY = Pattern.compile("[\\w.~/\\\\-]{0,200}seaworthy-sim-\\d+");
    private static final int FRAMES_MAX = 14;
    private static final int CAUSES_MAX = 8;

    private Stacks() {}

    /** An exception in one line, with the user's line that it came from. */
    public static String describe(Throwable failure) {
        return oneLine(failure.toString())
                + frameOfUser(failure)
                        .or(() -> framesOf(failure)
                                .filter(it -> !IS_OF_JDK.test(it.getClassName()))
                                .findFirst())
                        .map(it -> " at " + it.getFileName() + ":" + it.getLineNumber())
                        .orElse("");
    }

    /** The innermost frame from the packages of the callback, as opposed to the libraries that it calls. */
    public static Optional<StackTraceElement> frameOfUser(Throwable failure) {
        Predicate<StackTraceElement> isOurs =
                it -> it.getClassName().startsWith(SIMULATOR) || IS_OF_PRODUCTION.test(it.getClassName());
        List<StackTraceElement> foreign = framesOf(failure)
                .filter(it -> !IS_OF_JDK.test(it.getClassName()))
                .dropWhile(isOurs)
                .takeWhile(isOurs.negate())
                .toList();
        return foreign.stream()
                .filter(it -> domainOf(it).equals(domainOf(foreign.get(foreign.size() - 1))))
                .findFirst();
    }

    private static List<String> domainOf(StackTraceElement frame) {
        List<String> names = List.of(frame.getClassName().split("\\.", -1));
        return names.subList(0, Math.min(2, names.size() - 1));
    }

    private static Stream<StackTraceElement> framesOf(Throwable failure) {
        return Stream.of(failure.getStackTrace())
                .takeWhile(it -> !it.getClassName().equals(SIMULATOR + "ScenarioRun"));
    }

    /** As Java prints it, with its causes, but only up to a few frames below the user's line. */
    public static List<String> lines(Throwable failure) {
        List<String> lines = new ArrayList<>();
        Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(CAUSES_MAX)
                .forEach(it -> {
                    lines.add((lines.isEmpty() ? "" : "Caused by: ") + oneLine(it.toString()));
                    framesOf(it)
                            .limit(FRAMES_MAX
                                    + (long) frameOfUser(it)
                                            .map(List.of(it.getStackTrace())::indexOf)
                                            .orElse(0))
                            .forEach(frame -> lines.add("    at " + frame));
                });
        return lines;
    }

    /** The innermost methods of so many classes of production that this thread is in, as the end of a line. */
    public static String inProduction(int classesMax) {
        Set<String> files = new TreeSet<>();
        String methods = StackWalker.getInstance()
                .walk(frames -> frames.filter(it -> IS_OF_PRODUCTION.test(it.getClassName()))
                        .filter(it -> !it.getMethodName().matches("(on)?[pP]robe|hit|deliverTo|applyTo"))
                        .filter(it -> files.add(it.getFileName()))
                        .limit(classesMax)
                        .map(it -> it.getFileName()
                                .replace("java", it.getMethodName().replaceAll("lambda\\$|\\$\\d+", "")))
                        .collect(Collectors.joining(" < ")));
        return methods.isEmpty() ? "" : " [" + methods + "]";
    }

    /** Also replaces the temporary directory of a run, which differs each time. */
    public static String oneLine(String text) {
        return TEMPORARY.matcher(text).replaceAll("TMP").strip().replaceAll("\\s*\\R\\s*", " / ");
    }
}
