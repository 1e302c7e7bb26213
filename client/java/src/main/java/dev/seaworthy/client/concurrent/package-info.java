/** Thread pools that run the code of users. Not part of the supported API. */
@ApiStatus.Internal
package dev.seaworthy.client.concurrent;

import org.jetbrains.annotations.ApiStatus;
