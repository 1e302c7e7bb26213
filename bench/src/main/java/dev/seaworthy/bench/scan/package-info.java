/** The benchmark of scans of a typed service's table on disk. */
package dev.seaworthy.bench.scan;
