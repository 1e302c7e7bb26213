package dev.seaworthy.storage.remedy;

import dev.seaworthy.storage.StoreException;

/** Data is not used, and was not changed. */
public final class RefusalException extends StoreException {
    private static final long serialVersionUID = 1L;

    private final String why;
    private final transient Remedy remedy;

    /** @param why without a final period */
    public RefusalException(String why, Remedy remedy) {
        super(why + ". " + remedy.text());
        this.why = why;
        this.remedy = remedy;
    }

    /** The message without the remedy. */
    public String why() {
        return why;
    }

    /** Null after deserialization. */
    public Remedy remedy() {
        return remedy;
    }
}
