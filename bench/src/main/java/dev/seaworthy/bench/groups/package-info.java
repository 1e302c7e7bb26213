/**
 * The benchmark of many groups. {@link dev.seaworthy.bench.groups.GroupsBench} starts three processes of a system and
 * gives them commands; each runs a {@link dev.seaworthy.bench.groups.HostAgent}, which puts the load on the groups that
 * it leads. No client protocol is involved, so the engines alone are compared.
 */
package dev.seaworthy.bench.groups;
