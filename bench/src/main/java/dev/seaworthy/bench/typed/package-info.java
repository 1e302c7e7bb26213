/** A typed service beside the same service in bytes. */
package dev.seaworthy.bench.typed;
