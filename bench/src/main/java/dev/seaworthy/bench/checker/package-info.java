/** The benchmark of the checker, and the generator of its histories. */
package dev.seaworthy.bench.checker;
