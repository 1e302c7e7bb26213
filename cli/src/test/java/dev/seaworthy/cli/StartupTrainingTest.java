package dev.seaworthy.cli;

import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.seaworthy.cli.common.ExitCode;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class StartupTrainingTest {
    /** The launcher discards the output, so an incomplete training would only show as slower starts. */
    @Test
    void trainingCoversTlsAndARestart(@TempDir Path folder) throws Exception {
        String log = Shell.runCampaign(
                        folder, StartupTraining.class, folder.resolve("node").toString())
                .expect(ExitCode.CLEAN)
                .err();
        assertFalse(log.contains(StartupTraining.INCOMPLETE), log);
    }
}
