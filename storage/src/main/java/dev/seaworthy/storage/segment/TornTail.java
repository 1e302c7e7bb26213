package dev.seaworthy.storage.segment;

import java.nio.file.Path;

/**
 * The end of a file that was cut off because it had not been completely written.
 *
 * @param file the file
 * @param offset its size after the cut, in bytes: the end of its last complete record
 * @param droppedBytes number of bytes cut off, not counting zeros at the end
 * @param copy the file that keeps those bytes
 */
public record TornTail(Path file, long offset, long droppedBytes, Path copy) {}
