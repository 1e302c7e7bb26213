/** The blocking client with which the command's tools call members, hosts and etcd, with raw messages. */
@ApiStatus.Internal
package dev.seaworthy.service.remote;

import org.jetbrains.annotations.ApiStatus;
