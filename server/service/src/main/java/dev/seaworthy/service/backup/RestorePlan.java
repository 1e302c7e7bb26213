package dev.seaworthy.service.backup;

import dev.seaworthy.engine.application.Renumbering;
import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.engine.durable.Convertible;
import dev.seaworthy.engine.formation.FormationState;
import dev.seaworthy.engine.formation.FounderIds;
import dev.seaworthy.engine.formation.MemberList;
import dev.seaworthy.kv.AuthState;
import dev.seaworthy.kv.members.CompositeStateMachine;
import dev.seaworthy.node.formation.ClusterExistsException;
import dev.seaworthy.node.formation.ClusterFormation;
import dev.seaworthy.node.formation.FormationOptions;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.server.recovery.FoundingState;
import dev.seaworthy.server.repair.BackupFiles;
import dev.seaworthy.server.repair.BackupProgress;
import dev.seaworthy.service.application.UserMachine;
import dev.seaworthy.storage.LogStoreKind;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.directory.FormationDirectory;
import dev.seaworthy.storage.files.Directories;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * A backup that waits in an empty data directory, in {@link FormationDirectory#RESTORED}. The members form their
 * cluster when they first start, as an empty one does, so each draws a new disk id. Only equal plans form one.
 *
 * @param digest identifies the content of the backup
 * @param revisionBump as for {@link FoundingState#restore}
 * @param members replace the initial members of the node's own settings
 * @param suspended whether a typed service starts with its timers and outboxes suspended
 */
public record RestorePlan(String digest, long revisionBump, Optional<Members> members, boolean suspended) {
    private static final String BACKUP = "backup";
    private static final String PLAN = "plan.properties";
    private static final String PEER = "peer.";

    /** Release 0.6.0 starts with another state from the same plan, so it must not be among the founders. */
    private static final String RENUMBERED = "renumbered ";

    /** The members of the new cluster, as in {@link MemberList#of}. */
    public record Members(long self, SortedMap<Long, HostPort> peers, String token) {}

    /**
     * Copies a verified backup into a data directory. May be repeated, until a node has agreed to form a cluster.
     *
     * @throws StoreException if the directory holds data or is in use; it is then unchanged
     */
    public static void prepare(
            Path data, Path backup, long revisionBump, Optional<Members> members, BackupProgress progress)
            throws IOException {
        prepare(data, backup, digest -> new RestorePlan(digest, revisionBump, members, false), progress);
    }

    /** The same with the plan for the backup's digest. */
    public static void prepare(Path data, Path backup, Function<String, RestorePlan> plan, BackupProgress progress)
            throws IOException {
        if (!FormationDirectory.isUnformed(data)) {
            throw notEmpty(data);
        }
        try (FormationDirectory directory = FormationDirectory.open(data)) {
            if (directory.read().flatMap(FormationState::promise).isPresent()) {
                throw notEmpty(data);
            }
            Path folder = data.resolve(FormationDirectory.RESTORED);
            Directories.create(folder);
            Directories.keepPrivate(folder);
            Files.deleteIfExists(folder.resolve(PLAN));
            Directories.sync(folder);
            try (InputStream in = progress.reading("copying the backup", Files.newInputStream(backup))) {
                Files.copy(in, folder.resolve(BACKUP), StandardCopyOption.REPLACE_EXISTING);
            }
            Directories.keepPrivate(folder.resolve(BACKUP));
            Directories.sync(folder.resolve(BACKUP));
            Directories.replace(
                    folder.resolve(PLAN),
                    plan.apply(digestOf(secretOf(backup, progress))).encode());
            Directories.giveToOwner(data);
        }
    }

    private static StoreException notEmpty(Path data) {
        return new StoreException(
                data + " is not empty, and was not changed: move its content away, or name another directory");
    }

    private byte[] encode() throws IOException {
        Properties plan = new Properties();
        plan.setProperty("digest", digest);
        plan.setProperty("revision-bump", Long.toString(revisionBump));
        if (suspended) {
            plan.setProperty("suspended", "true");
        }
        members.ifPresent(it -> {
            plan.setProperty("self", Long.toString(it.self()));
            plan.setProperty("token", it.token());
            it.peers().forEach((node, address) -> plan.setProperty(PEER + node, address.toString()));
        });
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        plan.store(bytes, "seaworthy restore, format 1");
        return bytes.toByteArray();
    }

    /** Whether a directory without a member's data has a plan, or a part of one. */
    public static boolean isIn(Path data) {
        return Files.exists(data.resolve(FormationDirectory.RESTORED));
    }

    /** @throws StoreException if the plan is incomplete or damaged */
    static RestorePlan read(Path data) throws IOException {
        Properties plan = new Properties();
        try (InputStream in = Files.newInputStream(backupIn(data).resolveSibling(PLAN))) {
            plan.load(in);
            String digest = digestOf(secretOf(backupIn(data), BackupProgress.NONE));
            if (!digest.equals(plan.getProperty("digest"))) {
                throw incomplete(data);
            }
            TreeMap<Long, HostPort> peers = new TreeMap<>();
            plan.stringPropertyNames().stream()
                    .filter(key -> key.startsWith(PEER))
                    .forEach(key -> peers.put(
                            Long.valueOf(key.substring(PEER.length())), HostPort.parse(plan.getProperty(key))));
            return new RestorePlan(
                    digest,
                    Long.parseLong(plan.getProperty("revision-bump")),
                    Optional.ofNullable(plan.getProperty("self"))
                            .map(self -> new Members(Long.parseLong(self), peers, plan.getProperty("token", ""))),
                    plan.containsKey("suspended"));
        } catch (NoSuchFileException | IllegalArgumentException e) {
            throw incomplete(data);
        }
    }

    private static StoreException incomplete(Path data) {
        return new StoreException(
                "the backup in " + data + " is incomplete or damaged: repeat 'seaworthy snapshot restore'");
    }

    private static Path backupIn(Path data) {
        return data.resolve(FormationDirectory.RESTORED).resolve(BACKUP);
    }

    /** A key that all members derive alike. It differs from the file's plain checksum, which is often published. */
    private static byte[] secretOf(Path backup, BackupProgress progress) throws IOException {
        MessageDigest hash = Backup.sha256();
        hash.update("seaworthy tokens".getBytes(StandardCharsets.US_ASCII));
        Files.copy(
                backup,
                progress.writing("hashing the backup", new DigestOutputStream(OutputStream.nullOutputStream(), hash)));
        return hash.digest();
    }

    private static String digestOf(byte[] secret) {
        return HexFormat.of().formatHex(Backup.sha256().digest(secret));
    }

    /** Forms the cluster, with tables where this machine has them. Throws as {@link ClusterFormation#run} does. */
    void form(
            FormationOptions configured,
            UserMachine machine,
            LogStoreKind logStore,
            BiConsumer<Path, AuthState> afterFormat)
            throws IOException, InterruptedException {
        Path file = backupIn(configured.data());
        try (ScratchFolder scratch = new ScratchFolder(file.getParent())) {
            BackupContent content = load(file, scratch);
            String conversion = convert(configured.data(), content, machine);
            form(applyTo(configured, conversion), content, logStore, afterFormat);
        }
    }

    private static BackupContent load(Path file, ScratchFolder scratch) throws IOException {
        if (BackupFiles.isAt(file)) {
            return BackupContent.ofGroup(file, scratch, BackupProgress.NONE);
        }
        CompositeStateMachine state = new CompositeStateMachine(records -> {});
        Backup backup = Backup.read(
                file, state, /* skipChecksum= */ true, secretOf(file, BackupProgress.NONE), BackupProgress.NONE);
        return BackupContent.ofMember(file, backup, state, scratch, BackupProgress.NONE);
    }

    /**
     * Converts before this member promises anything, so that it can still be started with other code after a failure.
     * Returns what all members must have done alike; empty for nothing.
     */
    private String convert(Path data, BackupContent content, UserMachine machine) throws IOException {
        boolean toDisk = machine instanceof UserMachine.Durable;
        Optional<Convertible> service = machine.convertible();
        if (service.isEmpty() && (suspended || content.isOfGroup())) {
            throw new StoreException(
                    "the backup in " + data + (suspended ? " is to be suspended" : " is that of a group")
                            + ", which works only for a typed service: start this member with the service's"
                            + " inMemory() or onDisk(), without a wrapper");
        } else if (service.isEmpty() || !suspended && !content.needsConversion(toDisk)) {
            return "";
        }
        FormationDirectory locked = FormationDirectory.open(data);
        try (locked) {
            ScratchFolder.deleteLeftovers(backupIn(data).getParent());
            content.convert(service.get(), toDisk, suspended);
        } catch (IOException e) {
            throw new IOException("the backup in " + data + " cannot be converted: " + e.getMessage(), e);
        }
        return (toDisk ? "disk" : "memory") + (suspended ? ", suspended" : "");
    }

    private void form(
            FormationOptions options,
            BackupContent content,
            LogStoreKind logStore,
            BiConsumer<Path, AuthState> afterFormat)
            throws IOException, InterruptedException {
        CompositeStateMachine state = content.state();
        try {
            ClusterFormation.run(options.withoutListening(), (data, identity, initial) -> {
                Renumbering numbers = Renumbering.at(FounderIds.epochMillisOf(initial));
                FoundingState.Start start = FoundingState.restore(state, content.last(), numbers, revisionBump);
                new MemberData(identity, initial, start, state)
                        .writeTo(data, logStore, content::createDatabaseAt, BackupProgress.NONE);
                members.ifPresent(it -> new AddressFile(data).write(it.peers()));
                afterFormat.accept(data, state.store().view().auth());
            });
        } catch (ClusterExistsException e) {
            throw new StoreException(
                    e.getMessage()
                            + ". To restore the backup in it, stop all members and restore each one."
                            + " To join that cluster, empty the directory",
                    e);
        }
    }

    FormationOptions applyTo(FormationOptions configured, String conversion) {
        MemberList list = members.map(it -> MemberList.of(it.self(), it.peers(), it.token()))
                .orElse(configured.members());
        long listDigest = new Digest()
                .add(list.digest())
                .add(revisionBump)
                .add((RENUMBERED + digest + conversion).getBytes(StandardCharsets.US_ASCII))
                .high();
        return new FormationOptions(
                configured.data(),
                new MemberList(list.self(), list.nodeIds(), listDigest),
                configured.listen(),
                list.equals(configured.members())
                        ? configured.routes()
                        : members.orElseThrow().peers(),
                configured.tls(),
                configured.plaintextAnywhere(),
                configured.port());
    }
}
