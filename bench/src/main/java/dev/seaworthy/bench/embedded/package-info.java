/**
 * The benchmarks of embedded engines: {@link dev.seaworthy.bench.embedded.EmbeddedBench} for one group, and
 * {@link dev.seaworthy.bench.embedded.GroupsBench} for many. They start three processes of a system and give them
 * commands; each runs a {@link dev.seaworthy.bench.embedded.HostAgent}, which proposes puts in the groups that it
 * leads. No client protocol is involved, so the engines alone are compared.
 */
@ApiStatus.Internal
package dev.seaworthy.bench.embedded;

import org.jetbrains.annotations.ApiStatus;
