package dev.seaworthy.sim.durable;

import java.io.IOException;

/** A failure of a database that the simulator has caused. */
public final class InjectedFailure extends IOException {
    private static final long serialVersionUID = 1L;
}
