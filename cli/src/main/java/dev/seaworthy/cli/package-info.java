/**
 * The {@code seaworthy} command. {@link dev.seaworthy.cli.Main} reads the arguments and runs the command they name.
 * Each command is a class of its own that calls one library and prints: what it prints for people and what it prints
 * for programs ({@code --json}) come from the same result.
 *
 * <p>Commands stand with their parts, by what they are about: {@code node} runs nodes, {@code client} talks to a
 * cluster, {@code sim} simulates, {@code campaign} does so on many machines, {@code check} judges histories,
 * {@code zoo} and {@code mutation} break the engine, {@code doctor} compares JVMs, {@code torture} injects faults into
 * a real cluster. {@code shard} and {@code disk} are parts of simulations, and all use {@code common}.
 *
 * <p>A command's whole environment, such as the terminal, the clock and the simulator, comes in through
 * {@link dev.seaworthy.cli.common.CommandContext}, so that tests can supply their own. Results go to standard output,
 * progress and errors to standard error. {@link dev.seaworthy.cli.common.ExitCode} lists the exit codes, and the footer
 * of a subcommand says what they mean for it.
 */
@ApiStatus.Internal
package dev.seaworthy.cli;

import org.jetbrains.annotations.ApiStatus;
