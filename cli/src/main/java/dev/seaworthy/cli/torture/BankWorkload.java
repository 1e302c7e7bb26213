package dev.seaworthy.cli.torture;

import dev.seaworthy.cli.common.Folders;
import dev.seaworthy.cli.recovery.ServiceBackups;
import dev.seaworthy.client.ConnectOptions;
import dev.seaworthy.client.GroupClient;
import dev.seaworthy.client.StateMachineException;
import dev.seaworthy.server.repair.BackupFiles;
import dev.seaworthy.server.repair.BackupProgress;
import dev.seaworthy.service.remote.KvClientException;
import dev.seaworthy.service.repair.GroupBackups;
import dev.seaworthy.sim.bank.Bank;
import dev.seaworthy.sim.bank.BankChecks;
import dev.seaworthy.sim.bank.BankClients;
import dev.seaworthy.sim.kernel.KeyedRandom;
import dev.seaworthy.sim.testing.Turn;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.torture.workload.ViolationCollector;
import dev.seaworthy.torture.workload.Workload;
import dev.seaworthy.torture.workload.WorkloadKind;
import dev.seaworthy.typed.CallFailedException;
import dev.seaworthy.typed.RejectedException;
import dev.seaworthy.typed.ServiceClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Runs the customers of the {@link Bank}, and audits its books in backups of all groups. */
final class BankWorkload implements AutoCloseable {
    /** The file in the run's folder to which the hosts append the ids of the receipts. */
    static final String RECEIPTS = "receipts.txt";

    private static final Duration AUDIT_PAUSE = Duration.ofSeconds(2);

    private final ConnectOptions hosts;
    private final int groups;
    private final Path folder;
    private final KeyedRandom draws;
    private final AtomicInteger turns = new AtomicInteger();

    /** Null until the workload begins. */
    private GroupClient client;

    BankWorkload(ConnectOptions hosts, int groups, Path folder, long seed) {
        this.hosts = hosts;
        this.groups = groups;
        this.folder = folder;
        draws = new KeyedRandom(seed);
    }

    List<Workload> clients(ViolationCollector findings) {
        client = new GroupClient(hosts);
        ServiceClient<Bank.Next> bank = ServiceClient.of(Bank.Next.class, client.shards(groups));
        Workload customer = _ -> serve(bank, findings);
        return List.of(new Auditor(findings), customer, customer, customer);
    }

    private void serve(ServiceClient<Bank.Next> bank, ViolationCollector findings) {
        Turn turn = Turn.withSleep(turns.incrementAndGet(), 0, draws, LockSupport::parkNanos);
        try {
            turn.oneOf(BankClients.ORDERLY).run(bank, turn);
        } catch (CallFailedException | StateMachineException | CompletionException | RejectedException expected) {
            // A fault, or a lack of money.
        } catch (Exception | AssertionError e) {
            findings.violation("a customer of the bank has found: " + e);
        }
    }

    private final class Auditor implements Workload {
        private final ViolationCollector findings;

        Auditor(ViolationCollector findings) {
            this.findings = findings;
        }

        @Override
        public void runOnce(BooleanSupplier stopping) {
            LockSupport.parkNanos(AUDIT_PAUSE.toNanos());
            List<String> violated = audit(null);
            if (violated != null) {
                violated.forEach(it -> findings.violation("'" + it + "' does not hold in a backup of the bank"));
                findings.count(WorkloadKind.BANK, 1);
            }
        }

        @Override
        public String finish() {
            LockSupport.parkNanos(AUDIT_PAUSE.toNanos());
            try {
                Path file = folder.resolve(RECEIPTS);
                List<String> lines = Files.exists(file) ? Files.readAllLines(file) : List.of();
                List<String> violated = audit(lines.stream().map(Long::valueOf).toList());
                return violated == null
                        ? "the bank cannot be saved"
                        : violated.isEmpty() ? null : "'" + violated.getFirst() + "' does not hold";
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        /** Null if there is no consistent backup now. */
        private List<String> audit(List<Long> receipts) {
            Path backup = folder.resolve("backup");
            Folders.remove(backup);
            try (GroupBackups backups = new GroupBackups(hosts)) {
                backups.saveAll(backup);
            } catch (IOException | StoreException | KvClientException duringFault) {
                return null;
            }
            try {
                return new ServiceBackups(BackupFiles.verify(backup, BackupProgress.NONE), BackupProgress.NONE)
                        .readAll(states -> BankChecks.violatedIn(states, receipts));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    @Override
    public void close() {
        if (client != null) {
            client.close();
        }
    }
}
