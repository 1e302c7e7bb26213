package dev.seaworthy.torture.workload;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/** A workload that can be selected by name. */
public enum WorkloadKind {
    LEASES("lease renewals"),
    WATCHES("watch events"),
    LOCKS("lock acquisitions"),
    USERS("denied requests"),
    MEMBERS("membership changes"),
    VOTERS("changes of voters"),
    COMPACTIONS("compactions"),
    APPENDS("transactions on lists"),
    MOVES("moves of groups"),
    BANK("audits of the bank");

    private final String unit;

    WorkloadKind(String unit) {
        this.unit = unit;
    }

    /** The name on the command line and in JSON. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** What the workload counts, in the plural. */
    public String unit() {
        return unit;
    }

    /**
     * Parses {@code --workloads}: an empty list selects all that apply but the bank, and {@code none} selects none.
     *
     * @throws IllegalArgumentException if a name is unknown, or does not apply to this kind of node
     */
    public static Set<WorkloadKind> named(List<String> words, boolean hosts) {
        EnumSet<WorkloadKind> ofHosts = EnumSet.of(MOVES, BANK);
        EnumSet<WorkloadKind> all = hosts ? ofHosts : EnumSet.complementOf(ofHosts);
        if (words.isEmpty()) {
            return hosts ? EnumSet.of(MOVES) : all;
        }
        Set<WorkloadKind> kinds = EnumSet.noneOf(WorkloadKind.class);
        if (!words.equals(List.of("none"))) {
            words.forEach(word -> kinds.add(parse(word.strip())));
        }
        if (!all.containsAll(kinds)) {
            throw new IllegalArgumentException(
                    hosts
                            ? "with --groups, --workloads must be moves, bank or none"
                            : "the workloads 'moves' and 'bank' need --groups");
        }
        return kinds;
    }

    private static WorkloadKind parse(String word) {
        for (WorkloadKind kind : values()) {
            if (kind.word().equals(word)) {
                return kind;
            }
        }
        String known = Arrays.stream(values()).map(WorkloadKind::word).collect(Collectors.joining(", "));
        throw new IllegalArgumentException("there is no workload '" + word + "'; use any of " + known + ", or none");
    }
}
