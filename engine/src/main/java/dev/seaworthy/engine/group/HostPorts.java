package dev.seaworthy.engine.group;

import org.jetbrains.annotations.ApiStatus;

/**
 * A host's interfaces to its environment. All are called on the host's thread. Not part of the supported API.
 *
 * @param transport sends frames to other hosts
 */
@ApiStatus.Internal
public record HostPorts(
        HostStorage storage, BundleTransport transport, GroupApplication.Factory applications, HostObserver observer) {}
