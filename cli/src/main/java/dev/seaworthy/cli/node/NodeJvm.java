package dev.seaworthy.cli.node;

import java.util.List;

/** The JVM settings of a node, for code that starts one without the launcher script, which has the same settings. */
public final class NodeJvm {
    /** The main class. By name: it knows all commands, and none of them knows it. */
    public static final String MAIN = "dev.seaworthy.cli.Main";

    /**
     * LevelDB uses JNI, and Protobuf and Netty use {@code sun.misc.Unsafe}; the JDK would warn about both. The C2
     * thresholds are raised because, with the defaults, compiling costs more than it saves in the first minutes. Those
     * of the ciphers are lowered: without C2, AES-GCM is 50 times slower. With the default {@code MetaspaceSize},
     * loading classes triggers a collection of the whole restored state. Netty's leak detector would take a stack trace
     * of every 128th buffer, and its key stores, which exist only in memory, would hash an empty password 10,000 times.
     */
    public static final List<String> OPTIONS = List.of(
            "--enable-native-access=ALL-UNNAMED",
            "--sun-misc-unsafe-memory-access=allow",
            "-XX:MetaspaceSize=128m",
            "-Dio.netty.leakDetection.level=disabled",
            "-XX:Tier4InvocationThreshold=50000",
            "-XX:Tier4MinInvocationThreshold=6000",
            "-XX:Tier4CompileThreshold=150000",
            "-XX:Tier4BackEdgeThreshold=400000",
            "-XX:CompileCommand=quiet",
            "-XX:CompileCommand=CompileThresholdScaling,com.sun.crypto.provider.GHASH::*,0.005",
            "-XX:CompileCommand=CompileThresholdScaling,com.sun.crypto.provider.CounterMode::*,0.005",
            "-Dkeystore.pkcs12.keyPbeIterationCount=1");

    private NodeJvm() {}
}
