/**
 * {@code seaworthy campaign}: seeds, bounds, bugs of the zoo and mutants as tasks for many machines.
 *
 * <p>A task is a command line, and its result the JSON that the command prints. The result depends only on the line and
 * on the code, apart from measured times. A task can therefore run anywhere and any number of times, and a table from
 * tasks to results is all that a campaign has to remember. {@code CampaignOptions} lists the tasks, a {@code Scheduler}
 * has a {@code Worker} run each, {@code Results} keeps the table, and {@code CampaignReport} adds it up.
 */
package dev.seaworthy.cli.campaign;
