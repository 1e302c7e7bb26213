/** Measures the resources used by the machine and its processes. */
package dev.seaworthy.bench.machine;
