/**
 * A member's log in a sequence of small LevelDB databases. Start at
 * {@link dev.seaworthy.storage.rotation.RotatingStore}. Not part of the supported API.
 */
package dev.seaworthy.storage.rotation;
