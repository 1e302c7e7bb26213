/**
 * A file system in memory for production's code, with the guarantees of POSIX and no more. Any call can fail, lack
 * space, write wrong data, or end in a kill or a power failure. Start reading at {@code SimFileSystem}, then at
 * {@code Disk} for what a power failure leaves. Nothing here is thread safe.
 */
@ApiStatus.Internal
package dev.seaworthy.sweep.fs;

import org.jetbrains.annotations.ApiStatus;
