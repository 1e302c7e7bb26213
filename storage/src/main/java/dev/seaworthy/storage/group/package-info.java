/**
 * The storage that the groups of a host share: one ordered store with one sync for all their writes, and one directory
 * of snapshots. It has no threads and no clock, so the simulator runs all of it. Not part of the supported API.
 *
 * <p>Each replica has an ordinary {@link dev.seaworthy.storage.DurableLogStore} on a range of keys, and so its own
 * checksums, hash chain and verdict. {@link dev.seaworthy.storage.group.SharedLog} has the layout and the handling of
 * damage; {@link dev.seaworthy.storage.group.GroupStorage} connects it to the schedulers.
 */
package dev.seaworthy.storage.group;
