package dev.seaworthy.cli.check;

import dev.seaworthy.checker.CheckResult;
import dev.seaworthy.checker.explain.HtmlPage;
import dev.seaworthy.cli.common.BadInputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Writes a verdict and its explanation as one HTML file. Stateless. */
public final class CheckPage {
    private CheckPage() {}

    /**
     * Writes the page.
     *
     * @throws BadInputException if there is nothing that could be shown, or the file cannot be written
     */
    public static void write(Path page, CheckReport report) {
        CheckResult result = report.result();
        if (report.input().isEmpty()
                || report.story().explanation().isPresent() != result.conflict().isPresent()) {
            throw new BadInputException("did not write " + page + ": time or memory ran out first");
        }
        CheckInput input = report.input().get();
        HtmlPage.Context context = new HtmlPage.Context(
                input.file().getFileName().toString(),
                report.notes(),
                input.timeline(),
                report.judgment().level());
        String text = HtmlPage.of(
                input.history(), input.model(), result, report.story().explanation(), context);
        try {
            Files.writeString(page, text);
        } catch (NoSuchFileException missing) {
            throw new BadInputException("cannot write " + page + ": there is no such folder", missing);
        } catch (IOException failure) {
            throw new BadInputException("cannot write " + page + ": " + failure.getMessage(), failure);
        }
    }
}
