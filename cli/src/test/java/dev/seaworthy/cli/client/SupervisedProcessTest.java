package dev.seaworthy.cli.client;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.seaworthy.service.remote.KvSession;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A shell whose child does the work, as in {@code sh -c 'job; cleanup'}. */
@Timeout(20)
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs a POSIX shell")
class SupervisedProcessTest {
    private static final KvSession.Held HELD = new KvSession.Held(ByteString.EMPTY, ByteString.EMPTY, 1);

    @TempDir
    Path home;

    /** The job writes its process id to the file {@code works}, and runs {@code onTerm} on SIGTERM. */
    private SupervisedProcess start(String onTerm) throws Exception {
        Files.writeString(
                home.resolve("job"),
                "trap '" + onTerm + "' TERM; echo $$ > pid; mv pid works; for i in $(seq 600); do sleep 0.05; done");
        SupervisedProcess program =
                new SupervisedProcess(List.of("sh", "-c", "cd \"$0\"; sh job >/dev/null 2>&1; true", home.toString()));
        assertTrue(program.start(HELD));
        while (!Files.exists(home.resolve("works"))) {
            TimeUnit.MILLISECONDS.sleep(10);
        }
        return program;
    }

    @Test
    void stoppingWaitsForTheProgramsDescendants() throws Exception {
        start("sleep 0.2; rm works; exit").stop();
        assertFalse(Files.exists(home.resolve("works")));
    }

    @Test
    void killingAlsoEndsADescendantThatIgnoresSigterm() throws Exception {
        SupervisedProcess program = start("");
        long pid = Long.parseLong(Files.readString(home.resolve("works")).strip());
        ProcessHandle job = ProcessHandle.of(pid).orElseThrow();
        program.kill();
        while (job.info().command().isPresent()) {
            TimeUnit.MILLISECONDS.sleep(10);
        }
        assertNotEquals(0, program.await());
    }

    @Test
    void programStoppedBeforeItStartsIsNotStarted() {
        SupervisedProcess program = new SupervisedProcess(List.of("true"));
        program.stop();
        assertFalse(program.start(HELD));
    }
}
