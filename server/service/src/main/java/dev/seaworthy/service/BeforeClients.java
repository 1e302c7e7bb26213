package dev.seaworthy.service;

import dev.seaworthy.service.call.CoreCalls;
import java.io.IOException;

/** A step of a member's start, when its replica runs and its client ports are still closed. May block. */
interface BeforeClients {
    void run(CoreCalls calls) throws IOException;
}
