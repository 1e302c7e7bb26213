package dev.seaworthy.kv.members;

import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.engine.digest.DigestSource;
import dev.seaworthy.engine.session.StateDigest;

/** The digests of the store and the application. Of the member records, only the results of commands are compared. */
record CompositeDigests(CompositeStateMachine machine, DigestSource application) implements DigestSource {
    @Override
    public StateDigest state() {
        StateDigest store = machine.store().digest();
        StateDigest own = application.state();
        if (own == null && application.version() != 0) {
            // The database is ahead of its replica.
            return null;
        }
        return own == null
                ? store
                : StateDigest.of(
                        new Digest(store.high(), store.low()).add(own.high()).add(own.low()));
    }

    @Override
    public long version() {
        return new Digest()
                .add(machine.store().digestVersion())
                .add(application.version())
                .low();
    }

    @Override
    public boolean addEffects(long index, Digest digest) {
        boolean isForApplication =
                machine.hasApplication() && machine.application().lastApplied() == index;
        return !isForApplication || application.addEffects(index, digest);
    }
}
