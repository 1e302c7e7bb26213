/**
 * The Spark application behind {@code seaworthy campaign}. It carries lines of text to worker processes and their
 * answers back, and knows nothing else of Seaworthy: the libraries and JVM options of Spark and of the simulator never
 * meet.
 */
@ApiStatus.Internal
package dev.seaworthy.spark;

import org.jetbrains.annotations.ApiStatus;
