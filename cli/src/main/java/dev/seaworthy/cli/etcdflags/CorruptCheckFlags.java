package dev.seaworthy.cli.etcdflags;

import dev.seaworthy.cli.common.BadInputException;
import java.util.Objects;

/** Translates {@code --initial-corrupt-check}, and the feature gates that replace such flags in etcd 3.6. */
public final class CorruptCheckFlags {
    // What Go's strconv.ParseBool accepts.
    private static final String TRUE = "1|t|T|true|True|TRUE";
    private static final String FALSE = "0|f|F|false|False|FALSE";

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
        // As in etcd, the last value of a gate counts.
        boolean isGateOn = false;
        boolean ignoresAny = false;
        for (String item :
                Objects.requireNonNullElse(gates.text(), "").replace(" ", "").split(",")) {
            if (item.matches("InitialCorruptCheck=(" + TRUE + "|" + FALSE + ")")) {
                isGateOn = item.matches(".*=(" + TRUE + ")");
            } else {
                ignoresAny |= !item.matches("CompactHashCheck=(" + TRUE + ")");
            }
        }
        if (ignoresAny) {
            flags.ignore(gates.origin(), "only its gate InitialCorruptCheck has an effect");
        }
        return wanted || isGateOn;
    }
}
