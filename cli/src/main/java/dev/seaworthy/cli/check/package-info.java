/**
 * The command that checks recorded histories. {@link dev.seaworthy.cli.check.HistoryCheck} reads one and decides within
 * limits of time and memory; {@link dev.seaworthy.cli.check.CheckReport} formats the verdict for humans and for
 * programs.
 */
@ApiStatus.Internal
package dev.seaworthy.cli.check;

import org.jetbrains.annotations.ApiStatus;
