package dev.seaworthy.sim.event;

/** An event in one of many groups. */
public record GroupEvent(long groupId, RunEvent event) implements RunEvent {
    @Override
    public String place() {
        return event.place();
    }

    @Override
    public String line() {
        String line = event.line();
        return line == null || event instanceof Violated ? line : "g" + groupId + ": " + line;
    }
}
