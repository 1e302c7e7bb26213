package dev.seaworthy.storage;

/**
 * A replica's data is refused because the record of what it promised is lost; the message explains how to replace the
 * member.
 */
public final class AmnesiaException extends StoreException {
    private static final long serialVersionUID = 1L;

    private static final String CURE =
            ". What this replica promised is forgotten, and it could vote twice: it must not start again as the same"
                    + " member. Keep a copy of its data directory for study, initialise an empty directory with a new"
                    + " disk id and an empty configuration, and let the leader replace the old member by the new"
                    + " one";

    private final String why;

    /**
     * Creates the exception.
     *
     * @param why what is missing or unreadable
     */
    public AmnesiaException(String why) {
        super(why + CURE + IF_LAST_COPY);
        this.why = why;
    }

    /** The verdict. */
    public Verdict.Amnesia verdict() {
        return new Verdict.Amnesia(why);
    }
}
