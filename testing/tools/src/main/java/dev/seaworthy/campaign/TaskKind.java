package dev.seaworthy.campaign;

import java.util.Locale;

/** What a task does. Its name, in lower case, is the first word of the task. */
public enum TaskKind {
    SEEDS,
    ZOO,
    MUTANTS,
    EXPLORE,
    SHRINK;

    public static TaskKind of(String task) {
        return valueOf(task.split(" ", 2)[0].toUpperCase(Locale.ROOT));
    }

    /** The task with these arguments, none of which contains a space. */
    public String task(String arguments) {
        return name().toLowerCase(Locale.ROOT) + " " + arguments;
    }

    public static String arguments(String task) {
        return task.split(" ", 2)[1];
    }
}
