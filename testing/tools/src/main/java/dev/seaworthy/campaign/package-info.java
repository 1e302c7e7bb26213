/**
 * Campaigns: seeds, bounds, bugs of the zoo and mutants as tasks for many machines.
 *
 * <p>A task is a command line, and its result the JSON that the command prints. The result depends only on the line and
 * on the code, apart from measured times. A task can therefore run anywhere and any number of times, and a table from
 * tasks to results is all that a campaign has to remember. A {@code Scheduler} has a worker process run each task, and
 * {@code ResultStore} keeps the table.
 */
@ApiStatus.Internal
package dev.seaworthy.campaign;

import org.jetbrains.annotations.ApiStatus;
