package dev.seaworthy.service;

import dev.seaworthy.client.GrpcVersions;
import dev.seaworthy.client.RequiredLibrary;

/** Explains a failed start by the versions of the libraries that servers need. Stateless. */
final class ServerLibraries {
    private ServerLibraries() {}

    /** @throws IllegalStateException with the remedy, if they explain this failure */
    static void diagnose(Throwable failure) {
        RequiredLibrary.diagnose(failure, RequiredLibrary.jackson("2.18.0"), RequiredLibrary.PROMETHEUS);
        GrpcVersions.diagnose(failure);
    }
}
