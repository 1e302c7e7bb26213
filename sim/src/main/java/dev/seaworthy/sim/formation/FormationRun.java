package dev.seaworthy.sim.formation;

import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.formation.Formation;
import dev.seaworthy.engine.formation.FormationEffect;
import dev.seaworthy.engine.formation.MemberList;
import dev.seaworthy.engine.formation.PeerReply;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.kernel.EventQueue;
import dev.seaworthy.sim.kernel.KeyedRandom;
import dev.seaworthy.sim.kernel.RandomStream;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongFunction;

/**
 * One seeded run of {@link Formation} on 1 to 5 machines. In the first phase, processes crash, disks are lost, links
 * are cut, member lists are wrong, and messages are lost, repeated and delayed, also beyond a restart. In the second,
 * all of that is repaired. If the nodes then report a deadlock, the run applies the documented remedy.
 */
final class FormationRun {
    /** The situations that a run can reach. */
    enum Probe {
        FORMED,
        FORMED_FROM_RUNNING_PEER,
        FORMED_AGAIN_AFTER_LOSS,
        REFUSED,
        REFUSED_WITH_PROMISE,
        REFUSED_BY_SURVIVOR,
        DEADLOCKED,
        CRASH_DURING_WRITE,
        RESTART_WITH_PROMISE,
        LIST_CHANGED_AFTER_PROMISE
    }

    private static final long MILLIS = 1_000_000;
    private static final long SECONDS = 1000 * MILLIS;
    private static final long DELAY_MAX_NANOS = 8 * SECONDS;
    /** Longer than the longest delays of a query and its answer, followed by a round that times out. */
    private static final long SETTLE_NANOS = 2 * DELAY_MAX_NANOS + 2 * Formation.ROUND_TIMEOUT_NANOS;

    private final EventQueue<Runnable> queue = new EventQueue<>();
    private final List<Machine> machines = new ArrayList<>();
    private final FormationOracles oracles = new FormationOracles(machines);
    private final Set<Probe> probes = EnumSet.noneOf(Probe.class);
    private final Digest trace = new Digest();
    private final DrawSequence faults;
    private final DrawSequence network;
    private final int size;
    private final boolean hasSurvivor;
    private final boolean[][] cut;
    private final int lossPercent;
    private final int duplicatePercent;
    private final int latePercent;
    private final int wipePercent;
    private final int wrongListPercent;
    /** How often a write or a decision to start is followed by a fault within milliseconds. */
    private final int targetedPercent;

    private long nowNanos;
    private long survivorEndNanos;
    private boolean healed;

    FormationRun(long seed) {
        this(seed, false);
    }

    /** @param hasSurvivor whether a member of an earlier cluster calls all machines during a part of the faults */
    FormationRun(long seed, boolean hasSurvivor) {
        this.hasSurvivor = hasSurvivor;
        KeyedRandom random = new KeyedRandom(seed);
        faults = new DrawSequence(random, RandomStream.SCENARIO, 0, 0);
        network = new DrawSequence(random, RandomStream.NETWORK_DELAY, 0, 0);
        size = faults.oneOf(List.of(1, 2, 3, 3, 3, 3, 4, 5));
        cut = new boolean[size + 1][size + 1];
        lossPercent = faults.oneOf(List.of(0, 0, 2, 10));
        duplicatePercent = faults.oneOf(List.of(0, 10, 50));
        latePercent = faults.oneOf(List.of(0, 5, 30));
        wipePercent = faults.oneOf(List.of(0, 20, 60, 100));
        wrongListPercent = faults.oneOf(List.of(0, 30, 60));
        targetedPercent = faults.oneOf(List.of(0, 15, 50));
        for (long node = 1; node <= size; node++) {
            long offset = faults.between(-1000 * SECONDS, 1000 * SECONDS);
            machines.add(new Machine(node, offset, drawList(node, wrongListPercent / 4)));
        }
    }

    /** @throws AssertionError if an oracle finds a violation */
    FormationRun run() {
        long faultyNanos = faults.logUniform(SECONDS, 60 * SECONDS);
        machines.forEach(machine -> after(faults.logUniform(MILLIS, faultyNanos), () -> start(machine)));
        for (int i = faults.below(20); i > 0; i--) {
            after(faults.logUniform(100 * MILLIS, faultyNanos), this::injectFault);
        }
        if (hasSurvivor) {
            survivorEndNanos = faults.between(0, faultyNanos);
            machines.forEach(this::callAsSurvivor);
        }
        runFor(faultyNanos);
        heal();
        runFor(SETTLE_NANOS);
        if (oracles.checkLiveness()) {
            probes.add(Probe.DEADLOCKED);
            machines.forEach(this::wipe);
            machines.forEach(this::start);
            runFor(SETTLE_NANOS);
            FormationOracles.check(
                    machines.stream().allMatch(it -> it.data != null), "Liveness: the remedy forms no cluster");
        }
        if (oracles.configurationsFormed() > 1) {
            probes.add(Probe.FORMED_AGAIN_AFTER_LOSS);
        }
        return this;
    }

    Set<Probe> probes() {
        return probes;
    }

    /** A digest of all effects and their times. */
    String trace() {
        return trace.hex();
    }

    private void runFor(long nanos) {
        long end = nowNanos + nanos;
        while (queue.nextAtNanos() <= end) {
            nowNanos = queue.nextAtNanos();
            queue.next().run();
        }
        nowNanos = end;
    }

    private void after(long nanos, Runnable event) {
        queue.schedule(nowNanos + nanos, event);
    }

    /** Schedules an event that is dropped if the machine's process ends before it. */
    private void inProcess(Machine machine, long nanos, Runnable event) {
        int incarnation = machine.incarnation;
        after(nanos, () -> {
            if (machine.incarnation == incarnation) {
                event.run();
            }
        });
    }

    private MemberList list(long self, long omitted, String token) {
        TreeMap<Long, String> addresses = new TreeMap<>();
        for (long node = 1; node <= size; node++) {
            if (node != omitted || node == self) {
                addresses.put(node, "machine-" + node);
            }
        }
        return MemberList.of(self, addresses, token);
    }

    /** The right list, or one with missing members, another token, or another machine's name. */
    private MemberList drawList(long node, int wrongPercent) {
        if (!faults.percent(wrongPercent)) {
            return list(node, 0, "");
        }
        return switch (faults.below(5)) {
            case 0 -> list(node, faults.between(1, size), "");
            case 1 -> list(node, 0, "other");
            case 2 -> list(faults.between(1, size), 0, "");
            default -> new MemberList(node, List.of(node), node);
        };
    }

    private void callAsSurvivor(Machine machine) {
        if (nowNanos >= survivorEndNanos) {
            return;
        } else if (machine.formation != null) {
            step(machine, _ -> machine.formation.onCalled(size + 1, 1, new Member(machine.list.self(), 1)));
            if (!machine.up) {
                probes.add(Probe.REFUSED_BY_SURVIVOR);
            }
        }
        after(network.between(SECONDS, 2 * SECONDS), () -> callAsSurvivor(machine));
    }

    private void injectFault() {
        if (healed) {
            return;
        }
        if (faults.percent(30)) {
            int from = 1 + faults.below(size);
            int to = 1 + faults.below(size);
            cut[from][to] = true;
            after(faults.logUniform(MILLIS, 20 * SECONDS), () -> cut[from][to] = false);
        } else {
            fail(faults.oneOf(machines));
        }
    }

    private void fail(Machine machine) {
        if (healed) {
            return;
        }
        crash(machine);
        if (faults.percent(wipePercent)) {
            wipe(machine);
        }
        machine.list = drawList(machine.address, wrongListPercent);
        after(faults.logUniform(MILLIS, 10 * SECONDS), () -> start(machine));
    }

    private void heal() {
        healed = true;
        for (Machine machine : machines) {
            MemberList right = list(machine.address, 0, "");
            if (!machine.list.equals(right)) {
                crash(machine);
                machine.list = right;
            }
            // A promise for a wrong list stops the node with an error, whose remedy is an empty directory.
            if (machine.promise().isPresent() && !accepts(machine)) {
                wipe(machine);
            }
            start(machine);
        }
    }

    private boolean accepts(Machine machine) {
        try {
            var _ = new Formation(machine.list, machine.stored, 1, false);
            return true;
        } catch (IllegalArgumentException e) {
            probes.add(Probe.LIST_CHANGED_AFTER_PROMISE);
            return false;
        }
    }

    private void crash(Machine machine) {
        if (machine.pendingWrite != null) {
            probes.add(Probe.CRASH_DURING_WRITE);
            if (faults.percent(50)) {
                machine.pendingWrite.run();
            }
        }
        machine.up = false;
        machine.incarnation++;
        machine.formation = null;
        machine.published = null;
        machine.pendingWrite = null;
        machine.lastReport = null;
    }

    private void wipe(Machine machine) {
        crash(machine);
        oracles.onDiskLost(nowNanos, machine);
        machine.stored = Optional.empty();
        machine.data = null;
        machine.refused = false;
    }

    private void start(Machine machine) {
        if (machine.up || (machine.data == null && !accepts(machine))) {
            return;
        }
        machine.up = true;
        if (machine.data == null) {
            machine.promise().ifPresent(it -> probes.add(Probe.RESTART_WITH_PROMISE));
            oracles.onStored(machine);
            machine.formation = new Formation(machine.list, machine.stored, faults.between(1, 1L << 62), hasSurvivor);
            step(machine, machine.formation::onStart);
        }
    }

    private void step(Machine machine, LongFunction<List<FormationEffect>> event) {
        Formation formation = machine.formation;
        long localNanos = nowNanos + machine.clockOffsetNanos;
        long deadlineBefore = formation.nextDeadlineNanos();
        List<FormationEffect> effects = event.apply(localNanos);
        long deadline = formation.nextDeadlineNanos();
        if (deadline != deadlineBefore && deadline != Long.MAX_VALUE) {
            inProcess(machine, deadline - localNanos, () -> {
                if (machine.formation != null) {
                    step(machine, formation::onTick);
                }
            });
        }
        for (FormationEffect effect : effects) {
            trace.add(nowNanos)
                    .add(machine.address)
                    .add(effect.getClass().getName().length());
            execute(machine, effect);
        }
    }

    private void execute(Machine machine, FormationEffect effect) {
        switch (effect) {
            case FormationEffect.Persist persist -> {
                FormationOracles.check(
                        persist.state().promise().isEmpty() || nowNanos >= survivorEndNanos,
                        "Uniqueness: a second cluster is promised while a member of the first calls");
                oracles.onPersist(nowNanos, machine, persist.state());
                write(
                        machine,
                        () -> {
                            machine.stored = Optional.of(persist.state());
                            oracles.onStored(machine);
                        },
                        () -> step(machine, machine.formation::onPersisted));
            }
            case FormationEffect.Publish publish -> {
                oracles.onPublish(machine, publish.reply());
                machine.published = publish.reply();
            }
            case FormationEffect.Query query -> query(machine, query);
            case FormationEffect.Report report -> machine.lastReport = report;
            case FormationEffect.Refuse refuse -> refuse(machine, refuse);
            case FormationEffect.Form form -> {
                oracles.onForm(machine, form);
                probes.add(Probe.FORMED);
                machine.formation = null;
                write(machine, () -> machine.data = form, () -> {});
            }
        }
    }

    private void write(Machine machine, Runnable change, Runnable completion) {
        machine.pendingWrite = change;
        inProcess(machine, faults.logUniform(MILLIS, 300 * MILLIS), () -> {
            machine.pendingWrite = null;
            change.run();
            completion.run();
        });
        if (!healed && faults.percent(targetedPercent)) {
            Machine victim = faults.percent(50) ? machine : faults.oneOf(machines);
            after(faults.logUniform(MILLIS, 500 * MILLIS), () -> fail(victim));
        }
    }

    /** The process exits, and a supervisor starts it again. */
    private void refuse(Machine machine, FormationEffect.Refuse refuse) {
        probes.add(machine.promise().isPresent() ? Probe.REFUSED_WITH_PROMISE : Probe.REFUSED);
        if (refuse.discardState()) {
            oracles.onDiscard(machine);
            wipe(machine);
        }
        crash(machine);
        machine.refused = true;
        after(2 * SECONDS, () -> start(machine));
    }

    private void query(Machine caller, FormationEffect.Query query) {
        caller.lastQueryNanos = nowNanos;
        Machine peer = machines.get((int) query.nodeId() - 1);
        send(caller, peer, () -> {
            PeerReply reply = peer.answer();
            send(peer, caller, () -> {
                if (caller.formation != null) {
                    step(caller, now -> caller.formation.onReply(now, query.nodeId(), query.round(), reply));
                    if (caller.up && caller.formation == null && reply instanceof PeerReply.Running) {
                        probes.add(Probe.FORMED_FROM_RUNNING_PEER);
                    }
                }
            });
        });
    }

    private void send(Machine from, Machine to, Runnable delivery) {
        if (healed) {
            after(network.logUniform(MILLIS / 10, 20 * MILLIS), delivery);
        } else if (!cut[(int) from.address][(int) to.address] && !network.percent(lossPercent)) {
            for (int copies = network.percent(duplicatePercent) ? 2 : 1; copies > 0; copies--) {
                boolean late = network.percent(latePercent);
                after(late ? network.between(0, DELAY_MAX_NANOS) : network.logUniform(1000, 50 * MILLIS), delivery);
            }
        }
    }
}
