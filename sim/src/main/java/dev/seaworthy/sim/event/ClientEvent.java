package dev.seaworthy.sim.event;

/** A client's operation, and the requests and answers that it takes. */
public sealed interface ClientEvent extends RunEvent {
    /** The client, from 1. */
    int client();

    /** The operation's number at its client; negative for the opening of a session. */
    long operation();

    /** The operation's name, such as {@code c2.7}. */
    default String name() {
        return "c" + client() + "." + operation();
    }

    @Override
    default String place() {
        return "c" + client();
    }

    /**
     * A client begins an operation.
     *
     * @param number the operation's number in the history; -1 if the history omits it
     * @param words the operation in words, without its name
     */
    record OperationBegun(int client, long operation, int number, String words) implements ClientEvent {
        @Override
        public String line() {
            return "begins " + name() + " " + words;
        }
    }

    /**
     * A client learns how an operation ended.
     *
     * @param index the index of the entry that executed a write, or of the last entry visible to a read; 0 if unknown
     */
    record OperationEnded(int client, long operation, String words, String outcome, long index) implements ClientEvent {
        @Override
        public String line() {
            return "ends " + name() + " " + words + ": " + outcome;
        }
    }

    /** @param arrivesNanos when the request arrives; -1 if it is lost */
    record RequestSent(int client, long operation, int attempt, int node, long arrivesNanos) implements ClientEvent {
        @Override
        public String line() {
            return "sends a request to n" + node + ", operation " + operation + ", attempt " + attempt;
        }
    }

    /** @param isRead whether the request is a linearizable read */
    record RequestReceived(int client, long operation, int attempt, int node, boolean isRead) implements ClientEvent {
        @Override
        public String place() {
            return "n" + node;
        }

        @Override
        public String line() {
            return "gets a request from c" + client + ", operation " + operation + ", attempt " + attempt;
        }
    }

    /**
     * A node answers a request.
     *
     * @param isAnswered whether it carries a result, and not an excuse
     * @param arrivesNanos when the answer arrives; -1 if it is lost
     */
    record AnswerSent(
            int client, long operation, int attempt, int node, boolean isAnswered, String answer, long arrivesNanos)
            implements ClientEvent {
        @Override
        public String place() {
            return "n" + node;
        }

        @Override
        public String line() {
            return "answers c" + client + ", operation " + operation + ", attempt " + attempt + ": " + answer;
        }
    }

    /** An answer reaches its client. */
    record AnswerReceived(int client, long operation, int attempt, int node, String answer) implements ClientEvent {
        @Override
        public String line() {
            return "gets an answer from n" + node + ", operation " + operation + ", attempt " + attempt + ": " + answer;
        }
    }

    /** The entry of a client's command is applied for the first time. */
    record Executed(int client, long operation, int node, long index) implements ClientEvent {
        @Override
        public String place() {
            return "n" + node;
        }
    }

    /** An operation was due while clients pause, or only read. */
    record OperationLeftOut(int client, long operation) implements ClientEvent {
        @Override
        public String line() {
            return "leaves out operation " + operation;
        }
    }
}
