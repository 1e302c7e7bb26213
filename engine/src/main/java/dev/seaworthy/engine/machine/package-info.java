/**
 * The interfaces that an application implements to run in a server. Start with
 * {@link dev.seaworthy.engine.machine.CommandHandler}; its two subtypes say where the state lives.
 */
package dev.seaworthy.engine.machine;
