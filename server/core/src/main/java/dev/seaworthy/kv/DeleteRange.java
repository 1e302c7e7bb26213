package dev.seaworthy.kv;

/**
 * Removes keys.
 *
 * @param keys the keys to remove
 * @param previous whether to return the removed pairs
 */
public record DeleteRange(KeyRange keys, boolean previous) implements KvCommand, KvOperation {}
