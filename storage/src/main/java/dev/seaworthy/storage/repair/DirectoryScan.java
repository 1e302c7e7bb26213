package dev.seaworthy.storage.repair;

import dev.seaworthy.storage.LogStoreKind;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.directory.HostLogRebuild;
import dev.seaworthy.storage.files.Folders;
import dev.seaworthy.storage.files.Layout;
import dev.seaworthy.storage.files.RandomFile;
import dev.seaworthy.storage.files.SetAside;
import dev.seaworthy.storage.files.StateFolders;
import dev.seaworthy.storage.group.SharedLog;
import dev.seaworthy.storage.leveldb.LevelDbPairs;
import dev.seaworthy.storage.leveldb.LevelDbTruncator;
import dev.seaworthy.storage.platform.OsErrorAdvice;
import dev.seaworthy.storage.records.ChunkRecord;
import dev.seaworthy.storage.records.KeyLayout;
import dev.seaworthy.storage.records.LogId;
import dev.seaworthy.storage.records.PackRecord;
import dev.seaworthy.storage.segment.Sectors;
import dev.seaworthy.storage.segment.SegmentBatch;
import dev.seaworthy.storage.state.StateDirectory;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads every file of a data directory on its own, and sorts what is sound by replica. Not thread safe. */
final class DirectoryScan {
    /** Stands for the group id and the replica id of a member. */
    static final long MEMBER = -1;

    private static final Pattern LOG_FOLDER = Pattern.compile("log|segments");
    private static final Pattern SEGMENT = Pattern.compile("(\\d{16})\\.segment(\\.damaged)?");
    private static final Pattern SNAPSHOT =
            Pattern.compile("(?:([0-9a-z]{1,13})-([0-9a-z]{1,13})-)?(\\d{19}-\\d{19}-[0-9a-f]{32})");

    /** By group id and replica id. */
    final TreeMap<Long, TreeMap<Long, FoundReplica>> replicas = new TreeMap<>();

    /** Why files were left out. */
    final List<String> unreadable = new ArrayList<>();

    interface Read<T> {
        T run() throws IOException;
    }

    DirectoryScan(Path data) throws IOException {
        for (Path folder : Folders.list(data)) {
            if (LOG_FOLDER.matcher(SetAside.originalName(folder)).matches()) {
                addLog(folder, !SetAside.is(folder));
            }
        }
        for (LogStoreKind kind : LogStoreKind.values()) {
            Path log = HostLogRebuild.logOf(data, kind);
            if (!log.equals(Layout.logIn(data, kind))) {
                for (Path earlier : SetAside.copiesOf(log)) {
                    addLog(earlier, false);
                }
            }
        }
        Folders.list(data.resolve(Layout.SNAPSHOTS)).forEach(this::addSnapshot);
        Path state = data.resolve(StateFolders.ROOT);
        addDatabase(state, MEMBER, MEMBER);
        for (Path folder : Folders.list(state)) {
            Matcher name = StateFolders.OF_REPLICA.matcher(SetAside.originalName(folder));
            if (name.matches()) {
                addDatabase(folder, Long.parseUnsignedLong(name.group(1)), Long.parseLong(name.group(2)));
            }
        }
    }

    private FoundReplica replica(long groupId, long replicaId) {
        return replicas.computeIfAbsent(groupId, id -> new TreeMap<>())
                .computeIfAbsent(replicaId, id -> new FoundReplica());
    }

    /**
     * Gives up on a file only after a second failure, and only if the file is the cause.
     *
     * @param failures gets the reason
     */
    static <T> Optional<T> tryToRead(List<String> failures, Read<T> read) {
        for (boolean isLast = false; ; isLast = true) {
            try {
                return Optional.of(read.run());
            } catch (IOException | StoreException e) {
                Throwable cause = e instanceof StoreException && e.getCause() != null ? e.getCause() : e;
                if (cause instanceof AccessDeniedException
                        || cause instanceof NoSuchFileException
                        || cause instanceof FileNotFoundException
                        || OsErrorAdvice.isShortage(e)) {
                    throw new StoreException("cannot open " + cause.getMessage(), cause);
                } else if (isLast) {
                    failures.add(e.getMessage());
                    return Optional.empty();
                }
            }
        }
    }

    private void addDatabase(Path folder, long groupId, long replicaId) throws IOException {
        if (!Folders.list(new StateDirectory(folder).latest()).isEmpty()) {
            replica(groupId, replicaId).databaseFolders.add(folder);
        }
    }

    private void addSnapshot(Path file) {
        Matcher name = SNAPSHOT.matcher(SetAside.originalName(file));
        if (name.matches()) {
            replica(idOf(name.group(1)), idOf(name.group(2))).snapshots.put(file, name.group(3));
        }
    }

    private static long idOf(String digits) {
        return digits == null ? MEMBER : new BigInteger(digits, Character.MAX_RADIX).longValue();
    }

    private void addLog(Path folder, boolean isLive) throws IOException {
        for (Path file : Folders.list(folder)) {
            if (Layout.isDatabase(file)) {
                addLog(file, isLive);
            } else if (tryToRead(new ArrayList<>(), () -> addLogFile(file, isLive))
                    .isEmpty()) {
                unreadable.add(file + " cannot be read to its end");
            }
        }
    }

    private Path addLogFile(Path file, boolean isInLiveFolder) throws IOException {
        Matcher segment = SEGMENT.matcher(file.getFileName().toString());
        if (segment.matches()) {
            addSegment(file, Long.parseLong(segment.group(1)), isInLiveFolder && segment.group(2) == null);
        }
        boolean isLive = isInLiveFolder && !LevelDbTruncator.isCutOff(file);
        LevelDbPairs.visit(file, (key, value, location) -> {
            ByteBuffer prefix = ByteBuffer.wrap(SharedLog.logPrefixOf(key).orElse(new byte[0]));
            byte[] own = Arrays.copyOfRange(key, prefix.limit(), key.length);
            if (KeyLayout.isEntryKey(key) && ChunkRecord.resembles(value)) {
                addChunk(KeyLayout.indexOf(key), value, isLive, () -> read(file, location));
            } else if (KeyLayout.isEntryKey(own)) {
                FoundReplica replica = prefix.hasRemaining()
                        ? replica(prefix.getLong(1), prefix.getLong(1 + Long.BYTES))
                        : replica(MEMBER, MEMBER);
                long index = KeyLayout.indexOf(own);
                replica.hasLiveEntries |= isLive;
                replica.entries.add(unpack(index, value), () -> unpack(index, read(file, location)));
            }
        });
        return file;
    }

    private void addChunk(long number, byte[] chunk, boolean isLive, Read<byte[]> again) {
        if (ChunkRecord.isIntact(number, chunk)) {
            for (LogId log : ChunkRecord.logsOf(chunk)) {
                FoundReplica replica = replica(log.groupId(), log.replicaId());
                replica.hasLiveEntries |= isLive;
                replica.entries.add(ChunkRecord.recordsOf(chunk, log), () -> {
                    byte[] read = again.run();
                    return ChunkRecord.isIntact(number, read) ? ChunkRecord.recordsOf(read, log) : new TreeMap<>();
                });
            }
        }
    }

    private static byte[] read(Path file, LevelDbPairs.Location location) throws IOException {
        try (RandomFile in = RandomFile.forReading(file)) {
            return location.read(in);
        }
    }

    private static SortedMap<Long, byte[]> unpack(long lastIndex, byte[] value) {
        List<byte[]> pack =
                PackRecord.resembles(value) ? PackRecord.decode(KeyLayout.entryKey(lastIndex), value) : List.of(value);
        SortedMap<Long, byte[]> records = new TreeMap<>();
        pack.forEach(record -> records.put(lastIndex - pack.size() + 1 + records.size(), record));
        return records;
    }

    private void addSegment(Path file, long number, boolean isLive) throws IOException {
        Sectors sectors = readSectors(file, number, 0, Sectors.pageEnd(Math.toIntExact(Files.size(file))));
        for (SegmentBatch batch = sectors.batchFrom(0); batch != null; batch = sectors.batchFrom(batch.end())) {
            int from = batch.offset();
            int to = batch.end();
            batch.replay(new SegmentBatch.Changes() {
                @Override
                public void value(long index, byte[] bytes, int start, int end) {
                    int offset = Sectors.offsetOf(from, start);
                    addChunk(
                            index,
                            Arrays.copyOfRange(bytes, start, end),
                            isLive,
                            () -> readPart(file, number, offset, end - start));
                }
            });
            SortedMap<Long, byte[]> records = recordsOf(batch);
            records.values().removeIf(ChunkRecord::resembles);
            replica(MEMBER, MEMBER)
                    .entries
                    .add(
                            records,
                            () -> recordsOf(readSectors(file, number, from, to).batchAt(from)));
        }
    }

    private static byte[] readPart(Path file, long number, int offset, int bytes) throws IOException {
        try (RandomFile in = RandomFile.forReading(file)) {
            return Sectors.readPart(number, offset, bytes, (at, into) -> {
                in.read(at, into, 0, into.length);
                return into;
            });
        }
    }

    private static Sectors readSectors(Path file, long number, int from, int to) throws IOException {
        byte[] bytes = new byte[to - from];
        try (RandomFile in = RandomFile.forReading(file)) {
            in.read(from, bytes, 0, bytes.length);
        }
        return new Sectors(number, from, bytes);
    }

    /** @param batch null if it is damaged */
    private static SortedMap<Long, byte[]> recordsOf(SegmentBatch batch) {
        SortedMap<Long, byte[]> records = new TreeMap<>();
        if (batch != null) {
            batch.replay(new SegmentBatch.Changes() {
                @Override
                public void value(long index, byte[] bytes, int from, int to) {
                    records.put(index, Arrays.copyOfRange(bytes, from, to));
                }
            });
        }
        return records;
    }
}
