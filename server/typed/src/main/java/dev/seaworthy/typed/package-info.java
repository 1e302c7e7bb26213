/**
 * A replicated service as a Java interface and its rules. Start with {@link dev.seaworthy.typed.Service}; the rules use
 * a {@link dev.seaworthy.typed.Transaction}, and callers a {@link dev.seaworthy.typed.ServiceClient}.
 *
 * <p>This is a layer on the state machine interfaces of the engine. The packages below it are internal.
 */
package dev.seaworthy.typed;
