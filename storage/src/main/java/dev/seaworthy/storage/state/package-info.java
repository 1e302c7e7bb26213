/** The files of a durable state machine in a data directory. Not part of the supported API. */
@ApiStatus.Internal
package dev.seaworthy.storage.state;

import org.jetbrains.annotations.ApiStatus;
