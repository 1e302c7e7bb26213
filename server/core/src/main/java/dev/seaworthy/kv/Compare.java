package dev.seaworthy.kv;

import java.util.Arrays;

/**
 * A condition of a transaction. It holds if the property has the given relation to the operand for every key present in
 * the range. If no key is present, a number counts as 0, and a condition on values does not hold.
 *
 * @param keys the keys to compare
 * @param target the property to compare
 * @param relation the relation that the property must have to the operand
 * @param number the operand if the property is a number, at least 0 unless it is a lease; 0 if values are compared
 * @param value the operand if values are compared, as unsigned bytes; null if numbers are compared. Never changed after
 *     construction
 */
public record Compare(KeyRange keys, Target target, Relation relation, long number, byte[] value) {
    /** The property to compare. */
    public enum Target {
        VERSION,
        CREATE_REVISION,
        MOD_REVISION,
        VALUE,
        /** The id of the key's lease; 0 if it has none. */
        LEASE
    }

    /** The relation of the property to the operand. */
    public enum Relation {
        EQUAL,
        GREATER,
        LESS,
        NOT_EQUAL;

        /** Whether it holds if comparing the property with the operand gives a number of this sign. */
        public boolean holds(int comparison) {
            return switch (this) {
                case EQUAL -> comparison == 0;
                case GREATER -> comparison > 0;
                case LESS -> comparison < 0;
                case NOT_EQUAL -> comparison != 0;
            };
        }
    }

    public Compare {
        boolean numeric = target != Target.VALUE;
        if (numeric ? value != null || number < 0 && target != Target.LEASE : value == null || number != 0) {
            throw new IllegalArgumentException(
                    target + " compared with " + number + " and value " + ByteText.of(value));
        }
    }

    /** Creates a condition on a number. */
    public static Compare number(KeyRange keys, Target target, Relation relation, long number) {
        return new Compare(keys, target, relation, number, null);
    }

    /** Creates a condition on a value. */
    public static Compare value(KeyRange keys, Relation relation, byte[] value) {
        return new Compare(keys, Target.VALUE, relation, 0, value);
    }

    /** Whether the condition holds for a key that is present. */
    public boolean holds(PairView pair) {
        return relation.holds(
                switch (target) {
                    case VERSION -> Long.compare(pair.version(), number);
                    case CREATE_REVISION -> Long.compare(pair.createRevision(), number);
                    case MOD_REVISION -> Long.compare(pair.modRevision(), number);
                    case VALUE -> pair.compareValue(value, 0);
                    case LEASE -> Long.compare(pair.lease(), number);
                });
    }

    /** Whether the condition holds if no key is present. */
    public boolean holdsWithoutKeys() {
        return target != Target.VALUE && relation.holds(Long.compare(0, number));
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Compare that
                && keys.equals(that.keys)
                && target == that.target
                && relation == that.relation
                && number == that.number
                && Arrays.equals(value, that.value);
    }

    @Override
    public int hashCode() {
        return 31 * (31 * keys.hashCode() + Long.hashCode(number)) + Arrays.hashCode(value);
    }

    @Override
    public String toString() {
        return keys + " " + target + " " + relation + " " + (value == null ? number : ByteText.of(value));
    }
}
