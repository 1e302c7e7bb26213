/** The parts of {@link dev.seaworthy.kv.KvCodec} for users and for replies. Not part of the supported API. */
package dev.seaworthy.kv.codec;
