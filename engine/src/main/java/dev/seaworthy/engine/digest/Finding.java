package dev.seaworthy.engine.digest;

import dev.seaworthy.engine.condition.Divergence;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.entry.Encodable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Comparator;

/** A divergence, and the process of its member in which it was found. */
record Finding(long process, Divergence divergence) implements Encodable {
    /** From the least to the most severe. */
    static final Comparator<Finding> BY_SEVERITY = Comparator.comparing(Finding::halts)
            .thenComparing(it -> it.divergence().kind())
            .thenComparing(it -> it.divergence().verdict());

    boolean halts() {
        return divergence.verdict() == Divergence.Verdict.HALTED;
    }

    boolean hasMajority() {
        return divergence.verdict() != Divergence.Verdict.NO_MAJORITY;
    }

    /** Whether the member no longer counts towards a majority against others. */
    boolean disqualifies() {
        return halts() || hasMajority() && divergence.isOfState();
    }

    /**
     * What remains while a later process runs; null if that has no digest of its state, and so could never refute it.
     */
    Finding afterRestart(boolean hasStateDigest) {
        if (divergence.isOfState() && !hasStateDigest) {
            return null;
        }
        return halts()
                ? new Finding(
                        process,
                        new Divergence(
                                divergence.member(),
                                divergence.kind(),
                                Divergence.Verdict.REPORTED,
                                divergence.firstIndex(),
                                divergence.lastIndex()))
                : this;
    }

    @Override
    public void writeTo(DataOutputStream out) throws IOException {
        out.writeLong(process);
        out.writeLong(divergence.member().nodeId());
        out.writeLong(divergence.member().diskId());
        Fields.writeEnum(out, divergence.kind(), Divergence.Kind.values());
        Fields.writeEnum(out, divergence.verdict(), Divergence.Verdict.values());
        out.writeLong(divergence.firstIndex());
        out.writeLong(divergence.lastIndex());
    }

    static Finding read(DataInputStream in) throws IOException {
        return new Finding(
                in.readLong(),
                new Divergence(
                        new Member(in.readLong(), in.readLong()),
                        Fields.readEnum(in, Divergence.Kind.values()),
                        Fields.readEnum(in, Divergence.Verdict.values()),
                        in.readLong(),
                        in.readLong()));
    }
}
