package dev.seaworthy.cli.service;

import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.cli.common.Folders;
import dev.seaworthy.cli.common.NumberFormats;
import dev.seaworthy.cli.common.ProgressLine;
import dev.seaworthy.cli.common.ShutdownHook;
import dev.seaworthy.cli.service.ImportTargets.Target;
import dev.seaworthy.client.KeyRouter;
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
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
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

    /** Odd, so that equal digests differ between groups: an index is unique only within its group. */
    private static final long GROUP_SALT = 0x9E3779B97F4A7C15L;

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
    private SequenceOptions sequences;

    @Mixin
    private ServiceOptions options;

    @Mixin
    private GroupsOption groups;

    @ParentCommand
    private ServiceCommand parent;

    /** What is done with one file. */
    private enum Pass {
        CHECK,
        WRITE,
        BOTH
    }

    private Pass pass = Pass.BOTH;
    private ProgressLine progress;

    /** Whether the file has timers or messages, which must not act on half of the data. */
    private boolean suspends;

    /** The items of all groups that the current step has handled. */
    private long lines;

    @Override
    public Integer call() {
        if (Files.isDirectory(file) && options.coversAllGroups()) {
            return importFolder(file);
        } else if (!Files.isRegularFile(file)) {
            throw new BadInputException(
                    Files.exists(file)
                            ? file + " is read several times, so it must be a plain file"
                            : "there is no file " + file);
        }
        progress = new ProgressLine(options.client.err(), parent.context);
        return groups.routes(options)
                ? groups.route(options, (first, router) -> importInto(first, Optional.of(router)))
                : options.run(service -> importInto(service, Optional.empty()));
    }

    /** No group may deliver a message before all others have their data. */
    private int importFolder(Path folder) {
        List<Long> groupIds = ExportCommand.groupIdsIn(folder);
        Optional<KeyRouter> router = ExportCommand.routerIn(folder);
        boolean resumes = !staysSuspended;
        staysSuspended = true;
        int exitCode = importEach(folder, groupIds, Pass.CHECK);
        if (exitCode != ExitCode.CLEAN || onlyChecks) {
            return exitCode;
        }
        exitCode = options.runIn(OptionalLong.of(1), first -> {
            router.ifPresent(first::assignAll);
            return ExitCode.CLEAN;
        });
        exitCode = exitCode == ExitCode.CLEAN ? importEach(folder, groupIds, Pass.WRITE) : exitCode;
        return exitCode == ExitCode.CLEAN && resumes
                ? options.inEach(groupIds, _ -> ServiceCommand.setSuspended(options, false))
                : exitCode;
    }

    private int importEach(Path folder, List<Long> groupIds, Pass next) {
        pass = next;
        return options.inEach(groupIds, id -> {
            file = ExportCommand.fileOf(folder, id);
            lines = 0;
            return call();
        });
    }

    private int importInto(RunningService service, Optional<KeyRouter> router) {
        router.filter(_ -> !onlyChecks).ifPresent(service::confirm);
        try {
            // With another number of groups, each group would get other lines of the same file.
            String id = idOfFile() + router.map(it -> "/" + it.groups()).orElse("");
            return importInto(new ImportTargets(service, router), id);
        } catch (IOException e) {
            throw new BadInputException("cannot import " + file + ": " + e, e);
        } finally {
            progress.erase();
        }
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

    private int importInto(ImportTargets targets, String id) throws IOException {
        for (Target target : targets.all) {
            readProgress(target, id);
        }
        if (targets.all.stream().allMatch(it -> it.isComplete)) {
            return pass != Pass.BOTH
                    ? ExitCode.CLEAN
                    : options.fail(
                            ExitCode.FOUND, "the import of this file is complete; to write it again, add --restart");
        } else if (pass != Pass.WRITE && !targets.all.stream().allMatch(it -> it.continues)) {
            check(targets);
        }
        Map<String, Long> raised = sequences.resolve(
                new FileIds(file),
                targets.all.stream().filter(it -> it.groupId == 0).findAny().map(it -> it.service));
        if (onlyChecks) {
            progress.erase();
            return options.print(
                    Json.object("valid", lines),
                    "checked " + NumberFormats.count(lines, "line") + "; nothing was written");
        }
        if (pass == Pass.CHECK) {
            return ExitCode.CLEAN;
        }
        lines = targets.all.stream().mapToLong(it -> it.written).sum();
        if (targets.all.stream().anyMatch(it -> it.continues)) {
            options.client.err().println("continuing after " + NumberFormats.count(lines, "line"));
        }
        write(targets, id, raised);
        progress.erase();
        return options.print(Json.object("imported", lines), "imported " + NumberFormats.count(lines, "line"));
    }

    private void readProgress(Target target, String id) {
        Json last = target.service.query("$lastImport");
        if (last.text().equals("null") || restarts || onlyChecks) {
            return;
        }
        ImportProgress earlier = last.as(ImportProgress.class, "the progress");
        if (earlier.id().equals(id)) {
            target.continues = true;
            target.isComplete = earlier.isComplete();
            target.written = earlier.items();
            suspends |= earlier.suspends();
        } else if (!earlier.isComplete()) {
            throw new ServiceFailure(
                    ExitCode.FOUND,
                    target.prefix() + "the import of another file is running, or was interrupted after "
                            + NumberFormats.count(earlier.items(), "line")
                            + ": complete that, or give it up with --restart");
        }
    }

    private void check(ImportTargets targets) throws IOException {
        Path folder = Files.createTempDirectory("seaworthy-import");
        ShutdownHook cleanup = new ShutdownHook(() -> Folders.remove(folder));
        try (ImportFile in = new ImportFile(file);
                DuplicateFinder keys = new DuplicateFinder(folder, DIGESTS_IN_MEMORY_MAX)) {
            targets.forEachBatch(in, (target, batch) -> {
                if (!target.continues) {
                    check(target, in, batch, keys);
                }
                show("checking", batch);
            });
            keys.find().ifPresent(it -> {
                throw in.badLine(
                        it.line(), "line " + it.firstLine() + " has the same key, or the same key of a unique index");
            });
        } finally {
            cleanup.remove();
            Folders.remove(folder);
        }
    }

    private void check(Target target, ImportFile in, List<ImportFile.Item> batch, DuplicateFinder keys)
            throws IOException {
        List<Json> results;
        try {
            results = target.service.query("$checkImport", jsonOf(batch)).elements("the results");
        } catch (ServiceFailure e) {
            throw new ServiceFailure(
                    e.exitCode,
                    target.prefix() + placeOf(batch) + " could not be checked, and nothing was written: "
                            + e.getMessage());
        }
        for (int i = 0; i < results.size(); i++) {
            ImportFile.Item item = batch.get(i);
            if (results.get(i).text().startsWith("\"")) {
                throw in.badLine(item.line(), results.get(i).as(String.class, "the result"));
            }
            for (Json digest : results.get(i).elements("the digests")) {
                keys.add(Long.parseLong(digest.text()) + target.groupId * GROUP_SALT, item.line());
            }
            suspends |=
                    !item.json().text().startsWith("{\"table\"") && !new Fields("the item", item.json()).has("table");
        }
    }

    private void write(ImportTargets targets, String id, Map<String, Long> raised) throws IOException {
        Map<Target, Integer> versions = new HashMap<>();
        for (Target target : targets.all) {
            int version = new Fields("the description", target.service.describe()).get("codeVersion", Integer.class);
            versions.put(target, version);
            if (restarts) {
                target.service.execute(version, "$forgetImport");
            }
            if (staysSuspended) {
                target.service.execute(version, "$suspend", true);
            }
            raised.forEach((name, last) -> execute(
                    target, "the sequence " + name, version, "$correct", Json.object("sequence", name, "value", last)));
        }
        try (ImportFile in = new ImportFile(file)) {
            targets.forEachBatch(in, (target, batch) -> {
                execute(
                        target,
                        placeOf(batch),
                        versions.get(target),
                        "$import",
                        id,
                        target.written,
                        jsonOf(batch),
                        suspends);
                target.written += batch.size();
                show("importing", batch);
            });
        }
        for (Target target : targets.all) {
            if (target.groupId != 0 && target.written == 0 && !target.continues) {
                // A group without lines needs the record, too, or the import would never count as complete.
                execute(target, "its end", versions.get(target), "$import", id, 0, List.of(), false);
            }
            execute(target, "its end", versions.get(target), "$endImport", id);
        }
    }

    private static void execute(Target target, String place, int version, String method, Object... arguments) {
        try {
            target.service.execute(version, method, arguments);
        } catch (ServiceFailure e) {
            throw new ServiceFailure(
                    e.exitCode,
                    target.prefix() + "the import has stopped at " + place + "; repeat the command to continue: "
                            + e.getMessage());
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

    private void show(String step, List<ImportFile.Item> batch) {
        lines += batch.size();
        if (progress.isDue()) {
            progress.show(step + "; " + NumberFormats.count(lines, "line") + " so far");
        }
    }
}
