/**
 * What {@link dev.seaworthy.storage.LevelDbStore} adds to LevelDB: loading the native library, finding the damage and
 * the errors that LevelDB would hide, and reclaiming space. Not part of the supported API.
 */
@ApiStatus.Internal
package dev.seaworthy.storage.leveldb;

import org.jetbrains.annotations.ApiStatus;
