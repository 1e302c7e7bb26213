package dev.seaworthy.cli.service;

import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.cli.common.Folders;
import dev.seaworthy.cli.common.NumberFormats;
import dev.seaworthy.cli.common.ProgressLine;
import dev.seaworthy.cli.common.ShutdownHook;
import dev.seaworthy.service.backup.Backup;
import dev.seaworthy.typed.codec.Fields;
import dev.seaworthy.typed.codec.Json;
import dev.seaworthy.typed.runtime.ServiceAdministration.ImportProgress;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** {@code seaworthy service import}. */
@Command(
        name = "import",
        description = {
            "Write the lines of an export or a scan into a running service. Rows replace those with the same keys.",
            "All lines are checked before the first is written. If the command is interrupted, repeat it to continue."
        })
final class ServiceImportCommand implements Callable<Integer> {
    private static final int DIGESTS_IN_MEMORY_MAX = 200_000;

    @Parameters(paramLabel = "FILE", description = "One JSON object per line.")
    private Path file;

    @Option(names = "--check", description = "Only check the lines.")
    private boolean onlyChecks;

    @Option(
            names = "--suspended",
            description = "Suspend the timers and the outboxes until 'seaworthy service resume'.")
    private boolean staysSuspended;

    @Option(
            names = "--restart",
            description = "Begin at the first line, although this file was imported, or an import is unfinished.")
    private boolean restarts;

    @Mixin
    private ServiceOptions options;

    @ParentCommand
    private ServiceCommand parent;

    private ProgressLine progress;

    /** Whether the file has timers or messages, which must not act on half of the data. */
    private boolean suspends;

    @Override
    public Integer call() {
        if (!Files.isRegularFile(file)) {
            throw new BadInputException(
                    Files.exists(file)
                            ? file + " is read several times, so it must be a plain file"
                            : "there is no file " + file);
        }
        progress = new ProgressLine(options.client.err(), parent.context);
        return options.run(service -> {
            try {
                return importInto(service, idOfFile());
            } catch (IOException e) {
                throw new BadInputException("cannot import " + file + ": " + e, e);
            } finally {
                progress.erase();
            }
        });
    }

    private String idOfFile() throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            String start = HexFormat.of().formatHex(in.readNBytes(2));
            if (start.equals("1f8b") || start.equals("504b")) {
                throw new BadInputException(file + " is compressed: unpack it first");
            }
        }
        MessageDigest digest = Backup.sha256();
        Files.copy(file, new DigestOutputStream(OutputStream.nullOutputStream(), digest));
        return HexFormat.of().formatHex(digest.digest());
    }

    private int importInto(RunningService service, String id) throws IOException {
        Json last = service.query("$lastImport");
        ImportProgress earlier = last.text().equals("null") || restarts || onlyChecks
                ? null
                : last.as(ImportProgress.class, "the progress");
        boolean continues = earlier != null && earlier.id().equals(id);
        if (continues && earlier.isComplete()) {
            return options.fail(
                    ExitCode.FOUND, "the import of this file is complete; to write it again, add --restart");
        } else if (earlier != null && !continues && !earlier.isComplete()) {
            return options.fail(
                    ExitCode.FOUND,
                    "the import of another file is running, or was interrupted after "
                            + NumberFormats.count(earlier.items(), "line")
                            + ": complete that, or give it up with --restart");
        }
        long lines = continues ? earlier.items() : check(service);
        if (onlyChecks) {
            progress.erase();
            return options.print(
                    Json.object("valid", lines),
                    "checked " + NumberFormats.count(lines, "line") + "; nothing was written");
        } else if (continues) {
            suspends = earlier.suspends();
            options.client.err().println("continuing after " + NumberFormats.count(lines, "line"));
        }
        int version = new Fields("the description", service.describe()).get("codeVersion", Integer.class);
        if (restarts) {
            service.execute(version, "$forgetImport");
        }
        if (staysSuspended) {
            service.execute(version, "$suspend", true);
        }
        lines = write(service, id, continues ? lines : 0, version);
        progress.erase();
        return options.print(Json.object("imported", lines), "imported " + NumberFormats.count(lines, "line"));
    }

    /** Returns the number of items. */
    private long check(RunningService service) throws IOException {
        Path folder = Files.createTempDirectory("seaworthy-import");
        ShutdownHook cleanup = new ShutdownHook(() -> Folders.remove(folder));
        try (ImportFile in = new ImportFile(file);
                DuplicateFinder keys = new DuplicateFinder(folder, DIGESTS_IN_MEMORY_MAX)) {
            long count = 0;
            for (List<ImportFile.Item> batch = in.nextBatch(); !batch.isEmpty(); batch = in.nextBatch()) {
                check(service, in, batch, keys);
                count += batch.size();
                show("checking", count);
            }
            keys.find().ifPresent(it -> {
                throw in.badLine(
                        it.line(), "line " + it.firstLine() + " has the same key, or the same key of a unique index");
            });
            return count;
        } finally {
            cleanup.remove();
            Folders.remove(folder);
        }
    }

    private void check(RunningService service, ImportFile in, List<ImportFile.Item> batch, DuplicateFinder keys)
            throws IOException {
        List<Json> results;
        try {
            results = service.query("$checkImport", jsonOf(batch)).elements("the results");
        } catch (ServiceFailure e) {
            throw new ServiceFailure(
                    e.exitCode, placeOf(batch) + " could not be checked, and nothing was written: " + e.getMessage());
        }
        for (int i = 0; i < results.size(); i++) {
            ImportFile.Item item = batch.get(i);
            if (results.get(i).text().startsWith("\"")) {
                throw in.badLine(item.line(), results.get(i).as(String.class, "the result"));
            }
            for (Json digest : results.get(i).elements("the digests")) {
                keys.add(Long.parseLong(digest.text()), item.line());
            }
            suspends |=
                    !item.json().text().startsWith("{\"table\"") && !new Fields("the item", item.json()).has("table");
        }
    }

    /** Returns the number of all items. */
    private long write(RunningService service, String id, long skipped, int version) throws IOException {
        long count = 0;
        List<ImportFile.Item> batch = List.of();
        try (ImportFile in = new ImportFile(file)) {
            while (count < skipped && in.next() != null) {
                count++;
            }
            for (batch = in.nextBatch(); !batch.isEmpty(); batch = in.nextBatch()) {
                service.execute(version, "$import", id, count, jsonOf(batch), suspends);
                count += batch.size();
                show("importing", count);
            }
            service.execute(version, "$endImport", id);
            return count;
        } catch (ServiceFailure e) {
            throw new ServiceFailure(
                    e.exitCode,
                    "the import has stopped at " + (batch.isEmpty() ? "its end" : placeOf(batch))
                            + "; repeat the command to continue: " + e.getMessage());
        }
    }

    private String placeOf(List<ImportFile.Item> batch) {
        long first = batch.get(0).line();
        return (batch.size() == 1
                        ? "line " + first
                        : "lines " + first + " to "
                                + batch.get(batch.size() - 1).line()) + " of " + file;
    }

    private static List<Json> jsonOf(List<ImportFile.Item> batch) {
        return batch.stream().map(ImportFile.Item::json).toList();
    }

    private void show(String step, long lines) {
        if (progress.isDue()) {
            progress.show(step + "; " + NumberFormats.count(lines, "line") + " so far");
        }
    }
}
