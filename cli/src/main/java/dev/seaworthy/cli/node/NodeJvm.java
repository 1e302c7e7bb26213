package dev.seaworthy.cli.node;

import java.util.List;

/** The JVM settings of a node, for code that starts one without the launcher script, which has the same settings. */
public final class NodeJvm {
    /** The main class. By name: it knows all commands, and none of them knows it. */
    public static final String MAIN = "dev.seaworthy.cli.Main";

    /**
     * LevelDB uses JNI, and Protobuf and Netty use {@code sun.misc.Unsafe}; JDK 24 and newer warn about both. The C2
     * thresholds are raised because, with the defaults, compiling costs more than it saves in the first minutes. With
     * the default {@code MetaspaceSize}, loading classes triggers a collection of the whole restored state. Netty's
     * leak detector would take a stack trace of every 128th buffer.
     */
    public static final List<String> OPTIONS = List.of(
            "-XX:+IgnoreUnrecognizedVMOptions",
            "--enable-native-access=ALL-UNNAMED",
            "--sun-misc-unsafe-memory-access=allow",
            "-XX:MetaspaceSize=128m",
            "-Dio.netty.leakDetection.level=disabled",
            "-XX:Tier4InvocationThreshold=50000",
            "-XX:Tier4MinInvocationThreshold=6000",
            "-XX:Tier4CompileThreshold=150000",
            "-XX:Tier4BackEdgeThreshold=400000");

    private NodeJvm() {}
}
