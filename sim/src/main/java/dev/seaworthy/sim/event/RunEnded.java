package dev.seaworthy.sim.event;

/** The run is over; its totals, as in {@link dev.seaworthy.sim.RunResult}. */
public record RunEnded(
        String hash, long events, long virtualNanos, long elections, long commits, long operations, long unknown)
        implements RunEvent {
    @Override
    public String place() {
        return "world";
    }
}
