package dev.seaworthy.sim.campaign;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Tests that Ctrl-Z, or a machine that is paused, does not make a seed fail. */
@Tag("e2e")
@EnabledOnOs(value = OS.LINUX, disabledReason = "torture needs Linux")
class SuspendedRunTest {
    /** A process whose only run is suspended for longer than it may take, and then needs another moment. */
    static final class Suspended {
        private Suspended() {}

        public static void main(String[] arguments) throws InterruptedException {
            System.exit(new RunWatchdog(TimeUnit.SECONDS.toNanos(3)).run(Suspended::suspend));
        }

        private static int suspend() {
            String script = "kill -STOP $PPID; sleep 3; kill -CONT $PPID; sleep 0.2";
            try {
                return new ProcessBuilder("sh", "-c", script).start().waitFor();
            } catch (IOException | InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    @Test
    void theTimeOfASuspensionDoesNotCountTowardsTheLimitOfARun() throws Exception {
        String java = ProcessHandle.current().info().command().orElseThrow();
        Process process = new ProcessBuilder(
                        java, "-cp", System.getProperty("java.class.path"), Suspended.class.getName())
                .redirectErrorStream(true)
                .start();
        String said = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertEquals(0, process.waitFor(), said);
    }
}
