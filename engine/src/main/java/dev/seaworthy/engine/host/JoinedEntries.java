package dev.seaworthy.engine.host;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Entries;
import dev.seaworthy.engine.core.EntryKind;

/** Two consecutive runs of entries as one. */
record JoinedEntries(Entries first, Entries second) implements Entries {
    @Override
    public int count() {
        return first.count() + second.count();
    }

    @Override
    public long term(int offset) {
        return offset < first.count() ? first.term(offset) : second.term(offset - first.count());
    }

    @Override
    public EntryKind kind(int offset) {
        return offset < first.count() ? first.kind(offset) : second.kind(offset - first.count());
    }

    @Override
    public int bytes(int offset) {
        return offset < first.count() ? first.bytes(offset) : second.bytes(offset - first.count());
    }

    @Override
    public Configuration configuration(int offset) {
        return offset < first.count() ? first.configuration(offset) : second.configuration(offset - first.count());
    }
}
