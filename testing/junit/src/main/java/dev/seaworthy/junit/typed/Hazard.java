package dev.seaworthy.junit.typed;

import dev.seaworthy.junit.typed.CompiledMethod.Call;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The kinds of library calls that do not belong in commands. A pattern matches class, name and descriptor. */
enum Hazard {
    /** A source of values on which simulated replicas can agree although real ones do not. */
    INPUT(
            "java\\.(\\w+\\.)+\\w+\\.(now|dateNow)\\((?!Ljava/time/Clock)",
            "java\\.time\\.(Clock\\.(system\\w*|tick[A-Z]\\w+)|InstantSource\\.system|ZoneId\\.systemDefault)\\(",
            "java\\.lang\\.(System\\.(currentTimeMillis|getenv|getProperty)|Math\\.random)\\(",
            "java\\.lang\\.(Integer\\.getInteger|Long\\.getLong|Boolean\\.getBoolean)\\(",
            "java\\.util\\.(UUID\\.randomUUID|concurrent\\.ThreadLocalRandom\\.current)\\(",
            "java\\.(\\w+\\.)+(\\w*Random|Date)\\.<init>\\(\\)",
            "java\\.util\\.(\\w*Calendar\\.getInstance\\(|GregorianCalendar\\.<init>\\((?!I))"),

    /** A source that often serves only logging, or that the runs expose if a result depends on it. */
    DOUBTFUL_INPUT(
            "java\\.lang\\.(System\\.(nanoTime|getProperties)|StrictMath\\.random|ProcessHandle\\.current)\\(",
            "java\\.lang\\.(Runtime\\.(availableProcessors|\\w+Memory)\\(|management\\.ManagementFactory\\.)",
            "java\\.util\\.((Locale|TimeZone)\\.getDefault\\(|prefs\\.Preferences\\.)",
            "java\\.nio\\.charset\\.Charset\\.defaultCharset\\(",
            "java\\.net\\.(InetAddress\\.getLocalHost\\(|NetworkInterface\\.)",
            "java\\.util\\.Collections\\.shuffle\\(Ljava/util/List;\\)",
            "java\\.util\\.random\\.(RandomGenerator[\\w$]*\\.(getDefault|of)\\(|\\w+Factory\\.create\\(\\))",
            "java\\.security\\.SecureRandom\\.(getInstance\\w*|getSeed|<init>)\\(",
            "javax?\\.(security|crypto)\\.Key\\w*Generator\\.gen\\w+\\(",
            "kotlin\\.(random\\.Random\\.Default|uuid\\.Uuid\\$Companion\\.random)",
            "kotlin\\.\\w+\\.\\w+Kt\\.shuffled?\\([^;)]+;?\\)",
            "kotlinx?\\.\\w+\\.(Clock\\$System\\.now|TimeSource\\$Monotonic\\.markNow)"),

    /** Files, the network, databases and processes. */
    SIDE_EFFECT(
            "java\\.nio\\.(file\\.(Files\\.|Path\\.toRealPath)|channels\\.\\w*(File|Socket|Datagram)Channel\\.)",
            "java\\.io\\.(File(InputStream|OutputStream|Reader|Writer)|RandomAccessFile)\\.<init>\\((?!\\S*Descriptor)",
            "java\\.(io\\.Print(Writer|Stream)|util\\.Formatter)\\.<init>\\(Ljava/(lang/String|io/File);",
            "java\\.util\\.(Scanner\\.<init>\\(Ljava/(io/File|nio/file/Path);|(zip\\.Zip|jar\\.Jar)File\\.<init>)",
            "java\\.io\\.File\\.(can[A-Z]|create|delete|exists|is(Dir|File|Hid)|last|length|list|mkdir|rename|set)",
            "kotlin\\.io\\.(Files|path\\.Paths)Kt\\.(read|write|append|copy|delete|forEach|walk|list)",
            "java\\.net\\.(\\w*Socket\\.|\\w*URLConnection\\.(connect|get(In|Out)putStream))",
            "java\\.net\\.(URL\\.(open|getContent)|InetAddress\\.get(All)?ByName)",
            "java\\.net\\.http\\.(HttpClient|WebSocket)\\.(send|newWebSocketBuilder)",
            "javax\\.net\\.[\\w.]*SocketFactory\\.create",
            "javax?\\.sql\\.((DriverManager|DataSource)\\.getConnection|(Connection|\\w*Statement)\\.)",
            "org\\.springframework\\.[\\w.]+\\.(\\w*Jdbc|Rest|Web)(Template|Client|Operations)\\.",
            "java\\.lang\\.(ProcessBuilder\\.start|Runtime\\.(exec|exit|halt)|System\\.(exit|(set|clear)Propert))");

    private static final Pattern NEW_CALENDAR = Pattern.compile("java\\.util\\.\\w*Calendar\\.");
    private static final Pattern CALENDAR_RESET =
            Pattern.compile(NEW_CALENDAR + "(setTime\\(|setTimeInMillis\\(|clear\\(\\))");

    private static final Pattern CALENDAR_USE = Pattern.compile(NEW_CALENDAR + "(set\\(|isLeapYear\\()");

    private final Pattern calls;

    Hazard(String... calls) {
        this.calls = Pattern.compile(String.join("|", calls));
    }

    static Optional<Hazard> of(Call call, CompiledMethod caller) {
        Optional<Hazard> found =
                Stream.of(values()).filter(it -> call.matches(it.calls)).findFirst();
        if (call.matches(NEW_CALENDAR) && caller.calls().stream().anyMatch(it -> it.matches(CALENDAR_USE))) {
            // The result may not depend on the present.
            found = found.map(any -> DOUBTFUL_INPUT);
        }
        // A calendar begins at the present, but its creator may replace that. Then only its time zone matters.
        return call.matches(NEW_CALENDAR) && caller.calls().stream().anyMatch(it -> it.matches(CALENDAR_RESET))
                ? found.filter(any -> !call.descriptor().contains("TimeZone")).map(any -> DOUBTFUL_INPUT)
                : found;
    }

    /** The rest of a sentence that names a call. */
    String advice() {
        return this == SIDE_EFFECT
                ? ", but rules can run more than once, and for calls that never commit: publish an event and let a"
                        + " subscriber act on it, or pass the data as an argument"
                : ", so two runs of a call can differ: use the time and the random values of the transaction, and"
                        + " keep settings in a table. If no command depends on it, use withoutCodeCheck()";
    }
}
