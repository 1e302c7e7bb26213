package dev.seaworthy.sim;

import dev.seaworthy.checker.History;
import dev.seaworthy.sim.event.RunEnded;
import dev.seaworthy.sim.event.RunEvent;
import dev.seaworthy.sim.event.Stacks;
import java.util.function.Consumer;
import org.jetbrains.annotations.ApiStatus;

/** Lets a debugger stop at one event of a run, by its number in the timeline. Not thread safe. */
@ApiStatus.Internal
public final class Breakpoint implements RunSink {
    private static final int CLASSES_MAX = 8;

    private final long number;
    private final RunSink next;
    private final Consumer<String> out;
    private long lines;

    /** @param next gets all events */
    public Breakpoint(long number, RunSink next, Consumer<String> out) {
        this.number = number;
        this.next = next;
        this.out = out;
    }

    @Override
    public void event(long atNanos, RunEvent event) {
        next.event(atNanos, event);
        if (event.line() != null && ++lines == number) {
            reached(event);
        } else if (event instanceof RunEnded && lines < number) {
            out.accept("seaworthy: there is no event " + number + ": the run has " + lines);
        }
    }

    /** Set the debugger's breakpoint here. The code that has caused the event is below it on the stack. */
    public void reached(RunEvent event) {
        out.accept("seaworthy: event " + number + " calls " + Breakpoint.class.getName() + ".reached: " + event.place()
                + " " + event.line() + Stacks.inProduction(CLASSES_MAX));
    }

    @Override
    public void onHistoryChecked(History history, int[] numbers) {
        next.onHistoryChecked(history, numbers);
    }
}
