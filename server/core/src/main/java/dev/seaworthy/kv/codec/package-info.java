/** The parts of {@link dev.seaworthy.kv.codec.KvCodec} for users and for replies. Not part of the supported API. */
@ApiStatus.Internal
package dev.seaworthy.kv.codec;

import org.jetbrains.annotations.ApiStatus;
