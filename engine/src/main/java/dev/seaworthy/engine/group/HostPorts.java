package dev.seaworthy.engine.group;

/**
 * A host's interfaces to its environment. All are called on the host's thread. Not part of the supported API.
 *
 * @param transport sends frames to other hosts
 */
public record HostPorts(
        HostStorage storage, BundleTransport transport, GroupApplication.Factory applications, HostObserver observer) {}
