/**
 * The benchmarks of embedded engines. {@link dev.seaworthy.bench.groups.GroupsBench} and
 * {@link dev.seaworthy.bench.groups.EmbeddedBench} start three processes of a system and give them commands; each runs
 * a {@link dev.seaworthy.bench.groups.HostAgent}, which puts the load on the groups that it leads. No client protocol
 * is involved, so the engines alone are compared.
 */
package dev.seaworthy.bench.groups;
