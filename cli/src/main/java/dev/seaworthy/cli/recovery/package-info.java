/** The options and the output that {@code snapshot} and {@code recover} share. */
package dev.seaworthy.cli.recovery;
