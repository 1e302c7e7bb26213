/**
 * The stored form of a service's values and keys. {@link dev.seaworthy.typed.codec.Codecs} derives it from the declared
 * types, so the input never chooses a class. Jackson reads and writes the JSON.
 *
 * <p>Equal values have equal bytes, and errors have equal messages, on every JDK and with every version of Jackson,
 * because replicas compare both.
 */
@ApiStatus.Internal
package dev.seaworthy.typed.codec;

import org.jetbrains.annotations.ApiStatus;
