/**
 * The format, writer, scan and index of the files of a {@link dev.seaworthy.storage.segment.SegmentStore}. Not part of
 * the supported API.
 */
@ApiStatus.Internal
package dev.seaworthy.storage.segment;

import org.jetbrains.annotations.ApiStatus;
