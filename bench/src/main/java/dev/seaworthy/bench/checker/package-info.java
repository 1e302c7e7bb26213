/** The benchmarks of the checker, alone and beside Porcupine, and the generator of their histories. */
package dev.seaworthy.bench.checker;
