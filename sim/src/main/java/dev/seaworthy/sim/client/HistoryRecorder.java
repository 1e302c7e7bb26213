package dev.seaworthy.sim.client;

import static dev.seaworthy.sim.event.Sentence.index;

import dev.seaworthy.checker.Budget;
import dev.seaworthy.checker.CheckResult;
import dev.seaworthy.checker.Checker;
import dev.seaworthy.checker.Conflict;
import dev.seaworthy.checker.History;
import dev.seaworthy.checker.LinearizabilityChecker;
import dev.seaworthy.checker.Operation;
import dev.seaworthy.checker.Outcome;
import dev.seaworthy.checker.Verdict;
import dev.seaworthy.checker.Witness;
import dev.seaworthy.checker.WitnessChecker;
import dev.seaworthy.engine.session.SessionCommand;
import dev.seaworthy.engine.session.SessionReply;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.kernel.KeyedRandom;
import dev.seaworthy.sim.kernel.LongMap;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.oracle.ghost.ViolationSink;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.stream.IntStream;

/**
 * Records the invocation and completion of every client operation, in one total order of events, and judges the history
 * at the end.
 *
 * <p>The log provides a witness: a write took effect at the index of the entry that executed it, a read right after the
 * last index applied to the state it saw. Checking the witness is cheap, and enough for nearly every run. If the
 * witness does not explain the history, the checker searches for another linearization. A sample of the runs is
 * searched in any case, which validates the witness check itself.
 *
 * <p>Every answer is also compared with the one that the {@link Specification} gives at its position in the log. For
 * operations that concern too many keys for the history's model, only one more check is needed: their position must not
 * precede that of any operation that had ended before they began. The log's order then explains everything, and there
 * is nothing left to search for.
 *
 * <p>Not thread safe.
 */
public final class HistoryRecorder {
    /** The property that every history must have. */
    public static final String LINEARIZABILITY = "Linearizability";

    /** The property that witness and search agree. */
    public static final String CHECKERS_AGREE = "CheckersAgree";

    /** The property that every answer is well formed for its operation. */
    public static final String VALID_ANSWER = "ValidAnswer";

    /** The share of histories that are searched even if their witness holds, in parts per million. */
    static final int SEARCHED_PPM = 20_000;

    /** The size of the largest history that is searched even if its witness holds. */
    static final int SEARCHED_OPERATIONS_MAX = 2_000;

    private static final long SAMPLE_KEY = -1;
    private static final long TIMER_PROCESS = -1;

    /** How many characters an operation in a few words has at most. */
    private static final int DESCRIPTION_CHARS_MAX = 60;

    private final ViolationSink sink;
    private final Specification specification;
    private final LinearizabilityChecker search;
    private final boolean searchInAnyCase;
    private final Budget budget;
    private final ArrayList<Recorded> operations = new ArrayList<>();
    private final TreeMap<Long, Integer> clientOfSession = new TreeMap<>();
    /** By session and sequence, the operations of clients that choose their sequences freely. */
    private final TreeMap<Long, TreeMap<Long, Long>> numbered = new TreeMap<>();

    /** By client and operation, the index of the entry that executed it. */
    private final Map<Integer, LongMap> executedAt = new TreeMap<>();

    private long events;
    private long clients;
    private long unknown;
    private long timers;

    /** The highest position in the log's order of any operation that has ended. */
    private long lastEnded;

    /**
     * Creates the recorder of one run.
     *
     * @param specification the expected answers
     * @param draws the draws of the run, which decide whether its history is searched in any case
     * @param budget the limits of the search
     */
    public HistoryRecorder(Specification specification, KeyedRandom draws, Budget budget, ViolationSink sink) {
        this(
                specification,
                Checker.JUST_IN_TIME,
                draws.chance(SEARCHED_PPM, RandomStream.WORKLOAD, SAMPLE_KEY, 0, 0),
                budget,
                sink);
    }

    HistoryRecorder(
            Specification specification,
            LinearizabilityChecker search,
            boolean searchInAnyCase,
            Budget budget,
            ViolationSink sink) {
        this.sink = sink;
        this.specification = specification;
        this.budget = budget;
        this.search = search;
        this.searchInAnyCase = searchInAnyCase;
    }

    private static final class Recorded {
        private final ClientOperation operation;
        private final long process;
        private final long invocation;
        private long completion = Operation.NEVER;
        private Outcome outcome = Outcome.INFO;
        private Object answer;
        private long readAt = Witness.ABSENT;
        private long endedBefore;

        private Recorded(ClientOperation operation, long process, long invocation) {
            this.operation = operation;
            this.process = process;
            this.invocation = invocation;
        }
    }

    /** Adds a client and returns its first process. All clients must be added before any of them begins. */
    long newClient() {
        return clients++;
    }

    /**
     * The process as which a client continues after an operation that never ended. As in Jepsen, process numbers of one
     * client are equal modulo the number of clients.
     */
    long nextProcess(long ended) {
        return ended + clients;
    }

    /** A process invokes an operation. Returns the operation's number, which identifies it when it ends. */
    int invoked(long process, ClientOperation operation) {
        Recorded recorded = new Recorded(operation, process, events++);
        recorded.endedBefore = lastEnded;
        operations.add(recorded);
        specification.invoked(operation);
        return operations.size() - 1;
    }

    /**
     * An operation is answered.
     *
     * @param index for a read, the last index applied to the state it saw
     */
    void answered(int recorded, Object answer, long index) {
        Recorded operation = complete(recorded, Outcome.OK);
        operation.answer = answer;
        if (operation.operation.isRead()) {
            operation.readAt = index;
            specification.read(operation.operation, index, answer);
        } else {
            specification.answered(operation.operation, executedAt(operation.operation), answer);
        }
        long position = position(operation);
        if (operation.operation.isAboutAll() && position < operation.endedBefore) {
            sink.report(
                    LINEARIZABILITY,
                    "",
                    operation.operation,
                    " comes earlier in the log than an operation that had ended before it began");
        }
        lastEnded = Math.max(lastEnded, position);
    }

    /** A local read, which may see an older state, is answered from the state at this index. */
    void answeredLocally(ClientOperation operation, Object answer, long index) {
        specification.read(operation, index, answer);
    }

    /** No attempt at an operation was or will be executed. */
    void failed(int recorded) {
        complete(recorded, Outcome.FAIL);
    }

    /** The outcome of an operation stays unknown. */
    void unknown(int recorded) {
        if (operations.get(recorded).outcome != Outcome.INFO) {
            throw new IllegalStateException(operations.get(recorded).operation + " has ended before");
        }
        unknown++;
    }

    /** An operation got an invalid answer. */
    void onInvalidAnswer(ClientOperation operation, String why) {
        sink.report(VALID_ANSWER, "INVALID_ANSWER", "the answer to ", operation, " is invalid: ", why);
    }

    /** A client has opened a session, and has not used it yet. */
    public void opened(long clientId, int client) {
        clientOfSession.put(clientId, client);
    }

    /** A client sends an operation in this session, with this sequence. */
    void numbered(long clientId, long sequence, ClientOperation operation) {
        opened(clientId, operation.client());
        numbered.computeIfAbsent(clientId, id -> new TreeMap<>()).putIfAbsent(sequence, operation.number());
    }

    /** The number of the operation that was sent in this session with this sequence. */
    public long operationOf(long clientId, long sequence) {
        TreeMap<Long, Long> ofSession = numbered.get(clientId);
        return ofSession == null ? Client.operationOf(sequence) : ofSession.get(sequence);
    }

    /** The entry at this index executed a command. Returns the client that sent it; 0 if no client has that session. */
    public int executed(long index, long clientId, long sequence) {
        Integer known = clientOfSession.get(clientId);
        if (known == null) {
            sink.report(
                    VALID_ANSWER,
                    "UNKNOWN_SESSION",
                    "a command of session ",
                    clientId,
                    " was executed, which was never given to a client");
            return 0;
        }
        executedBy(index, known, operationOf(clientId, sequence));
        return known;
    }

    /** The entry at this index executed the command of a client's operation. */
    private void executedBy(long index, int client, long number) {
        executedAt.computeIfAbsent(client, first -> new LongMap()).put(number, index);
    }

    /**
     * The first replica has executed a command that came without a session.
     *
     * @param answer the state machine's answer
     */
    public void executed(long index, ClientRequest request, byte[] answer) {
        executedBy(index, request.client(), request.operation());
        specification.executed(index, request.client(), request.operation(), request.body(), answer);
    }

    /**
     * The first replica has executed the command of the entry at this index, after {@link #executed} was called for it.
     *
     * @param answer the reply of the session layer around the state machine
     */
    public void carriedOut(long index, SessionCommand.Execute command, byte[] answer) {
        SessionReply reply = SessionReply.decode(answer);
        Integer client = clientOfSession.get(command.clientId());
        if (!reply.isAnswered()) {
            sink.report(
                    Specification.AS_SPECIFIED,
                    "EXECUTED_UNANSWERED",
                    "the command at ",
                    index(index),
                    " was executed, but its session answered ",
                    reply);
        } else if (client != null) {
            long operation = operationOf(command.clientId(), command.sequence());
            specification.executed(index, client, operation, command.command(), reply.result());
        }
    }

    /**
     * A timer fires for the first time. Its operation begins and ends at once.
     *
     * @param numbered returns the operation with a given number, or null if the timer has none
     */
    public void timerFired(long index, long timeNanos, LongFunction<ClientOperation> numbered) {
        specification.timed(index, timeNanos);
        ClientOperation operation = numbered.apply(timers++);
        if (operation != null) {
            complete(invoked(TIMER_PROCESS, operation), Outcome.OK);
            executedBy(index, operation.client(), operation.number());
            specification.executed(index, operation.client(), operation.number(), operation.encode(), new byte[0]);
        }
    }

    /** Whether the history is searched even if its witness holds. */
    boolean isSearchedInAnyCase() {
        return searchInAnyCase;
    }

    /** The operation with this command in a few words, such as {@code add ann 6}; empty if no client has sent it. */
    public Optional<String> describe(byte[] command) {
        return operations.stream()
                .map(recorded -> recorded.operation)
                .filter(operation -> !operation.isRead() && Arrays.equals(operation.encode(), command))
                .findFirst()
                .map(it -> Sentence.truncate(it.inHistory().replaceAll("\\s+", " "), DESCRIPTION_CHARS_MAX));
    }

    /** How many operations have begun. */
    public int size() {
        return operations.size();
    }

    /** Judges the history recorded so far, and reports a violation if it is not linearizable. */
    public HistoryVerdict checkHistory() {
        History history = judgedHistory();
        CheckResult result = new WitnessChecker().check(history, specification.model(), witness());
        boolean explained = result.isLinearizable();
        if (!explained || searchInAnyCase && history.size() <= SEARCHED_OPERATIONS_MAX) {
            CheckResult searched = search.check(history, specification.model(), budget);
            if (explained && searched.verdict() == Verdict.NOT_LINEARIZABLE) {
                sink.report(
                        CHECKERS_AGREE,
                        "",
                        "the order of the log explains the history, but the search found a conflict: ",
                        explanation(searched));
            } else if (!explained) {
                result = searched;
            }
        }
        if (result.verdict() == Verdict.NOT_LINEARIZABLE) {
            sink.report(LINEARIZABILITY, "", explanation(result));
        }
        return new HistoryVerdict(
                result.verdict(), result.algorithm(), explanation(result), history.size(), unknownOperations());
    }

    /** The history so far, in the form in which the model of the specification judges it. */
    public History judgedHistory() {
        int[] numbers = numbers();
        return specification.placed(history(), index -> indexOf(operations.get(numbers[index])));
    }

    /** The history so far, in terms of the checker's model; operations that have not ended have an unknown outcome. */
    public History history() {
        List<Operation> typed = new ArrayList<>(operations.size());
        for (int i : numbers()) {
            Recorded recorded = operations.get(i);
            ClientOperation operation = recorded.operation;
            typed.add(new Operation(
                    typed.size(),
                    recorded.process,
                    operation.function(),
                    operation.key(),
                    operation.input(),
                    recorded.answer == null ? null : operation.output(recorded.answer),
                    recorded.invocation,
                    recorded.completion,
                    recorded.outcome));
        }
        return History.of(typed);
    }

    /** For each operation of {@link #history}, by index, its number in this recorder. */
    public int[] numbers() {
        return IntStream.range(0, operations.size())
                .filter(i -> !operations.get(i).operation.isAboutAll())
                .toArray();
    }

    private Witness witness() {
        return new Witness(IntStream.of(numbers())
                .mapToLong(i -> position(operations.get(i)))
                .toArray());
    }

    /** The operation's position in the log's order; {@link Witness#ABSENT} if it has none. */
    private long position(Recorded recorded) {
        if (recorded.operation.isRead()) {
            return recorded.readAt == Witness.ABSENT ? Witness.ABSENT : 2 * recorded.readAt + 1;
        }
        long index = executedAt(recorded.operation);
        return index == 0 ? Witness.ABSENT : 2 * index;
    }

    /** Where an operation took effect, as {@link Specification#placed} wants it. */
    private long indexOf(Recorded operation) {
        long position = position(operation);
        return position == Witness.ABSENT ? Long.MAX_VALUE : position / 2;
    }

    private long executedAt(ClientOperation operation) {
        LongMap ofClient = executedAt.get(operation.client());
        return ofClient == null ? 0 : ofClient.get(operation.number());
    }

    /** The number of operations that were given up or never ended. */
    private long unknownOperations() {
        long open = operations.stream().filter(it -> it.outcome == Outcome.INFO).count();
        return Math.max(open, unknown);
    }

    private Recorded complete(int recorded, Outcome outcome) {
        Recorded operation = operations.get(recorded);
        if (operation.outcome != Outcome.INFO) {
            throw new IllegalStateException(operation.operation + " has ended before");
        }
        operation.completion = events++;
        operation.outcome = outcome;
        return operation;
    }

    private static String explanation(CheckResult result) {
        return result.conflict().map(Conflict::sentence).or(result::reason).orElse("");
    }

    public Specification specification() {
        return specification;
    }
}
