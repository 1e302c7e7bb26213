/**
 * A member's log in a sequence of small LevelDB databases. Start at
 * {@link dev.seaworthy.storage.rotation.RotatingStore}. Not part of the supported API.
 */
@ApiStatus.Internal
package dev.seaworthy.storage.rotation;

import org.jetbrains.annotations.ApiStatus;
