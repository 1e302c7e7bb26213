/** Binds a folder to the cluster and the group whose data it holds. Not part of the supported API. */
package dev.seaworthy.storage.owner;
