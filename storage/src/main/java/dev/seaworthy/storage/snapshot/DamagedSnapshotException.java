package dev.seaworthy.storage.snapshot;

import dev.seaworthy.storage.StoreException;

/** A snapshot cannot be trusted. The message says why, and what the operator can do. */
public final class DamagedSnapshotException extends StoreException {
    private static final long serialVersionUID = 1L;

    /** Unlike {@code storage inspect}, the command that this names reads the content of snapshots. */
    private static final String ADVICE = ". Entries that only it held may be lost, so keep a copy of the data"
            + " directory. If the other replicas are a majority, remove the member from the cluster and let it join"
            + " again as a new one; on a host, move the group off it. Otherwise stop the node:"
            + " `seaworthy storage verify` lists what is intact in its directory, and how to recover it";

    private final String finding;

    DamagedSnapshotException(String finding) {
        super(finding + ADVICE);
        this.finding = finding;
    }

    /** The message without the advice, for a report that gives its own. */
    public String finding() {
        return finding;
    }
}
