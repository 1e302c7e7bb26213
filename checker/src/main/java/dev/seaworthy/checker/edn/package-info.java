/**
 * Reads and writes histories as files in Jepsen's EDN: {@link dev.seaworthy.checker.edn.EdnHistoryReader} and
 * {@link dev.seaworthy.checker.edn.EdnHistoryWriter}.
 *
 * <h2>The format written</h2>
 *
 * <p>UTF-8, one event per line, in order of time:
 *
 * <pre>{@code
 * {:process 0, :type :invoke, :f :put, :key "k", :value "v"}
 * {:process 0, :type :ok, :f :put, :key "k", :value nil}
 * {:process 1, :type :invoke, :f :cas, :key "k", :value ["v" "w"]}
 * {:process 1, :type :info, :f :cas, :key "k", :value ["v" "w"]}
 * {:process 2, :type :invoke, :f :get, :key "k", :value nil}
 * {:process 2, :type :ok, :f :get, :key "k", :value "v"}
 * }</pre>
 *
 * <ul>
 *   <li>{@code :process} is an integer; a process has at most one operation under way.
 *   <li>{@code :type} is {@code :invoke}, or the completion: {@code :ok} (took effect, {@code :value} is the answer),
 *       {@code :fail} (certainly had no effect), {@code :info} (unknown; stays open forever). An invocation that is
 *       never completed is of unknown outcome too.
 *   <li>{@code :f} is the function, {@code :key} the key if the model has keys, {@code :value} the argument or answer.
 *       Keys are equal only if their types are: {@code 1} and {@code "1"} are different.
 *   <li>{@code :get} and {@code :delete} are invoked with nil. A get is answered with the value, or nil if there is
 *       none. A delete is answered with the value removed, {@code :absent} if there was none, or nil if the store does
 *       not say.
 *   <li>{@code :cas} is invoked with {@code [expected new]}, where nil means "absent". It is answered with the same
 *       pair or true if the value was set, with false if the operation was refused, or with {@code [:actual value]} if
 *       it was refused because the key had that value.
 * </ul>
 *
 * <p>A history without operations is written as {@code []}. An empty text is not a history.
 *
 * <h2>The formats read</h2>
 *
 * <ul>
 *   <li>The format above, also with all maps in one vector or list. Commas are blanks, {@code ;} begins a comment,
 *       {@code #_} discards the next form, and metadata and tags such as {@code #jepsen.history.Op} are ignored. Only
 *       the fields above are kept, except by {@link dev.seaworthy.checker.edn.EdnHistoryReader#readWhole}. A
 *       {@code :process} such as {@code :nemesis} is not a client, and its events affect no verdict. A transaction
 *       needs no {@code :f}. A file of transactions may also lack all processes, or all invocations.
 *   <li>The order of the events is their real-time order, as in Jepsen. {@code :time} is an additional field and is
 *       never compared, because clocks may go backwards, while the recorded order does not.
 *   <li>Jepsen's log: lines with {@code jepsen.util - PROCESS<TAB>:TYPE<TAB>:F<TAB>VALUE}, or {@code jepsen.util:} or
 *       {@code jepsen.print:} as newer releases write it. Other messages, and the further lines of errors, are skipped
 *       unless they have the shape of an operation. Jepsen's {@code history.txt} has the same lines with nothing before
 *       the process.
 *   <li>The same events as JSON objects, one after the other or in one array. Strings stand for keywords in
 *       {@code type} and {@code f}.
 *   <li>The values of {@code jepsen.independent}, which {@link dev.seaworthy.checker.edn.IndependentKeys} separates
 *       into keys and values.
 * </ul>
 *
 * <p>Text is read as a stream and not kept; repeated words are stored once.
 *
 * <p>The text is UTF-8 or UTF-16, and may be compressed with gzip.
 *
 * <p>Anything else is rejected with {@link dev.seaworthy.checker.HistoryFormatException}: bytes that are not text,
 * syntax errors, any other completion without an invocation, or one for another function, two operations of one process
 * under way at once, and, if a model is given, an operation that the model does not know.
 */
package dev.seaworthy.checker.edn;
