package dev.seaworthy.sim.application;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.host.ExtensionHost;
import dev.seaworthy.engine.host.ExtensionMessage;
import dev.seaworthy.engine.host.ReplicaExtension;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.function.BooleanSupplier;

/** An extension that stops proposing at the end of a run, because a periodic timer would never let the cluster rest. */
public record StoppableExtension(ReplicaExtension inner, BooleanSupplier isStopped) implements ReplicaExtension {
    @Override
    public void start(ExtensionHost host) {
        inner.start(host);
    }

    @Override
    public boolean freesSpace(byte[] command) {
        return inner.freesSpace(command);
    }

    @Override
    public void onMessage(Member from, ExtensionMessage type, DataInputStream body) throws IOException {
        inner.onMessage(from, type, body);
    }

    @Override
    public void afterRun() {
        if (!isStopped.getAsBoolean()) {
            inner.afterRun();
        }
    }

    @Override
    public long nextDeadlineNanos() {
        return isStopped.getAsBoolean() ? Long.MAX_VALUE : inner.nextDeadlineNanos();
    }

    @Override
    public void stop() {
        inner.stop();
    }
}
