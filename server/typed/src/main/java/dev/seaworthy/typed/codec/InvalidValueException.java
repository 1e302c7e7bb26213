package dev.seaworthy.typed.codec;

/** A value cannot be written or read. */
public final class InvalidValueException extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    private String path = "";

    /** @param problem continues a sentence that begins with the value's name */
    public InvalidValueException(String problem) {
        super(problem);
    }

    /** Adds the name of what contains the value, and returns this exception. */
    public InvalidValueException in(String name) {
        path = path.isEmpty() ? name : name + "." + path;
        return this;
    }

    @Override
    public String getMessage() {
        return path + " " + super.getMessage();
    }
}
