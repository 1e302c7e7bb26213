/**
 * The file format of bbolt, the database that etcd keeps its state in: named buckets of sorted keys, each a B+ tree of
 * pages. {@link dev.seaworthy.service.bolt.BoltReader} reads whole buckets and trusts no byte of the file;
 * {@link dev.seaworthy.service.bolt.BoltWriter} writes a new file from beginning to end. There are no updates,
 * transactions or nested buckets.
 *
 * <pre>
 *   file      pages of equal size, a power of two; numbers are little-endian
 *   page      id 64, kind 16, number of elements 16, number of further pages that it extends over 32 bits; elements
 *   0 and 1   the meta pages, of which the one with the higher transaction id counts
 *   leaf      elements: kind (1: a bucket), distance of the key from the element, size of the key, size of the value,
 *             32 bits each
 *   branch    elements: distance and size of the key, 32 bits each, page 64 bits; the key is the first one below it
 *   bucket    a value of page 64, sequence 64 bits; if the page is 0, a leaf follows
 * </pre>
 */
@ApiStatus.Internal
package dev.seaworthy.service.bolt;

import org.jetbrains.annotations.ApiStatus;
