/**
 * Explains why a history is not linearizable: a few operations that contradict each other, the contradiction in words,
 * and a page that shows it.
 *
 * <p>Start at {@link dev.seaworthy.checker.explain.Explainer}. It takes the partition that the checker refuted, finds
 * its shortest failing prefix ({@code ShortestPrefix}), and removes everything that is not needed
 * ({@code HistoryShrinker}) by steps that cannot turn a linearizable history into one that is not ({@code Reductions}).
 * The remaining contradiction is put into words ({@code Wording}) and shown as text, as JSON, or as one HTML file.
 *
 * <p>This package decides nothing. An explanation always belongs to a checker's verdict, and a checker has confirmed
 * every part that is reported to fail.
 */
package dev.seaworthy.checker.explain;
