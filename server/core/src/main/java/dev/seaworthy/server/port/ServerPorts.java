package dev.seaworthy.server.port;

import dev.seaworthy.engine.evaluation.EvaluationPorts;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

/**
 * The ports of a server core, besides its replica and the peer transport.
 *
 * @param parseUrl returns the {@code host:port} of a member's URL in a canonical form, or null if the URL is invalid
 * @param epochMillis the wall clock, only for the stamps of an application
 * @param evaluation null if there is no application
 */
public record ServerPorts(
        Workers workers,
        Cryptography cryptography,
        UnaryOperator<String> parseUrl,
        ServerObserver observer,
        LongSupplier epochMillis,
        EvaluationPorts evaluation) {}
