/**
 * Benchmarks, each a subcommand of {@link dev.seaworthy.bench.Main}, such as {@code bench/run checker}.
 *
 * <p>Results depend on the machine, so only results of the same run should be compared. A benchmark that compares with
 * another system, such as etcd, runs it itself, and says so if it cannot.
 */
@ApiStatus.Internal
package dev.seaworthy.bench;

import org.jetbrains.annotations.ApiStatus;
