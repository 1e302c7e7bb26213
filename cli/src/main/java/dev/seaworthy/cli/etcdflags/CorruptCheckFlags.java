package dev.seaworthy.cli.etcdflags;

import dev.seaworthy.cli.common.BadInputException;
import java.util.List;
import java.util.Objects;

/** Translates {@code --initial-corrupt-check}, and the feature gates that replace such flags in etcd 3.6. */
public final class CorruptCheckFlags {
    private CorruptCheckFlags() {}

    /**
     * Whether the initial check is wanted. Earlier releases accepted any value, so an invalid one is only a warning.
     */
    public static boolean checksInitially(EtcdFlags flags) {
        boolean wanted = false;
        Setting flag = flags.get("initial-corrupt-check").orElse(null);
        if (flag != null) {
            try {
                wanted = flag.asBoolean();
            } catch (BadInputException invalid) {
                flags.ignore(flag.origin(), "expected true or false");
            }
        }
        Setting gates = flags.get("feature-gates").orElse(null);
        if (gates == null) {
            return wanted;
        }
        List<String> items = List.of(
                Objects.requireNonNullElse(gates.text(), "").replace(" ", "").split(","));
        if (!items.stream().allMatch(it -> it.matches("InitialCorruptCheck=(true|false)|CompactHashCheck=true"))) {
            flags.ignore(gates.origin(), "only its gate InitialCorruptCheck has an effect");
        }
        return wanted || items.contains("InitialCorruptCheck=true");
    }
}
