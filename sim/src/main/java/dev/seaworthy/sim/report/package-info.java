/**
 * Reports: one run as one HTML file with the verdict, the story, a space-time diagram, the logs at every moment and the
 * clients' history. The file also contains the scenario, so that the run can be replayed from it.
 *
 * <p>{@link dev.seaworthy.sim.report.RunRecorder} listens to a run and produces a
 * {@link dev.seaworthy.sim.report.Recording} of its events, their causes ({@code CausalGraph}), its messages, and the
 * changes of each node's state. {@link dev.seaworthy.sim.report.ReportPage} inserts the recording and the
 * {@link dev.seaworthy.sim.report.RunFindings} into the page. The page's scripts, which are among this package's
 * resources, only draw the recording; they contain no protocol logic.
 *
 * <p>Recording does not affect a run: its hash stays the same.
 */
@ApiStatus.Internal
package dev.seaworthy.sim.report;

import org.jetbrains.annotations.ApiStatus;
