/**
 * The benchmark of embedded engines. {@link dev.seaworthy.bench.embedded.EmbeddedBench} starts three processes of a
 * system and gives them commands; each runs a {@link dev.seaworthy.bench.embedded.HostAgent}, which proposes puts while
 * it leads. No client protocol is involved, so the engines alone are compared.
 */
package dev.seaworthy.bench.embedded;
