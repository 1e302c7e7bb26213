/** A typed service beside the same service in bytes, or on another release. */
package dev.seaworthy.bench.typed;
