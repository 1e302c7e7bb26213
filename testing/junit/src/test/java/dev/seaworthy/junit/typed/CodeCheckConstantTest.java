package dev.seaworthy.junit.typed;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.typed.Service;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A constant of another class fails the check only if its value comes from a clock or a setting. */
@SuppressWarnings({"TimeInStaticInitializer", "ImmutableEnumChecker"}) // that is the subject
class CodeCheckConstantTest {
    interface Limited {
        long limit();
    }

    static void log(Object message) {
        System.getLogger("limits").log(System.Logger.Level.DEBUG, message);
    }

    static final class AfterLogging {
        static {
            System.getLogger("limits").log(System.Logger.Level.DEBUG, "loaded at " + Instant.now());
        }

        static final int MAX = Integer.parseInt("10");
    }

    static final class AfterStatements {
        static final long START_MILLIS = System.currentTimeMillis();

        static {
            long start = System.currentTimeMillis();
            log(start - START_MILLIS);
        }

        static final int MAX;

        static {
            int max = 10;
            if (Boolean.getBoolean("debug")) {
                log(max);
            }
            MAX = max;
        }

        static {
            new StringBuilder().append(Instant.now());
        }

        static final int AFTER_UNUSED_RESULT = Integer.parseInt("10");

        static {
            long[] times = new long[1];
            times[0] = System.currentTimeMillis();
        }

        static final int AFTER_ARRAY = Integer.parseInt("10");

        static {
            while (System.currentTimeMillis() < 0) {}
        }

        static final int AFTER_LOOP = Integer.parseInt("10");
    }

    record Config(Instant loaded, int max) {
        static Config load() {
            return new Config(Instant.now(), 10);
        }
    }

    static final class Computed {
        static final int BY_LOGGING_METHOD = load();
        static final int BESIDE_ARGUMENT = logged(Instant.now(), 10);
        static final int BESIDE_COMPONENT = Config.load().max();

        static int load() {
            log(Instant.now());
            return 10;
        }

        static int logged(Instant time, int value) {
            log(time);
            return value;
        }
    }

    enum Size {
        SMALL(1);

        final int max;
        final Instant loaded = Instant.now();

        Size(int max) {
            this.max = max;
            log(loaded);
        }
    }

    enum Labeled {
        ONLY(System.getenv("LABEL"));

        Labeled(String label) {
            log(label);
        }
    }

    static List<Limited> correct() {
        return List.of(
                new Limited() {
                    @Override
                    public long limit() {
                        return AfterLogging.MAX;
                    }
                },
                new Limited() {
                    @Override
                    public long limit() {
                        return (long) AfterStatements.MAX
                                + AfterStatements.AFTER_UNUSED_RESULT
                                + AfterStatements.AFTER_ARRAY
                                + AfterStatements.AFTER_LOOP;
                    }
                },
                new Limited() {
                    @Override
                    public long limit() {
                        return (long) Computed.BY_LOGGING_METHOD + Computed.BESIDE_ARGUMENT + Computed.BESIDE_COMPONENT;
                    }
                },
                new Limited() {
                    @Override
                    public long limit() {
                        return (long) Labeled.ONLY.name().length() + Size.SMALL.max;
                    }
                });
    }

    @ParameterizedTest
    @MethodSource("correct")
    void clockOrSettingBesideAConstantDoesNotFail(Limited rules) {
        assertDoesNotThrow(() -> check(rules));
    }

    static final class Settings {
        static final int BY_CONDITION = Boolean.getBoolean("large") ? 100 : 10;
        static final int BY_CONSTANT = 2 * BY_CONDITION;
        static final int BY_METHOD = setting("max", 3);
        static final int BY_VARIABLE;

        static {
            String text = System.getenv("MAX");
            int max = Integer.parseInt(text);
            log(max);
            BY_VARIABLE = max + 1;
        }

        static int setting(String name, int tries) {
            String text = System.getProperty(name);
            log(text);
            return tries > 0 ? Integer.parseInt(text) + setting() : 0;
        }

        static int setting() {
            return BY_METHOD;
        }
    }

    static List<Limited> dependent() {
        return List.of(
                new Limited() {
                    @Override
                    public long limit() {
                        return Settings.BY_CONSTANT;
                    }
                },
                new Limited() {
                    @Override
                    public long limit() {
                        return Settings.BY_METHOD;
                    }
                },
                new Limited() {
                    @Override
                    public long limit() {
                        return Settings.BY_VARIABLE;
                    }
                });
    }

    @ParameterizedTest
    @MethodSource("dependent")
    void settingThatFlowsIntoAConstantFails(Limited rules) {
        String message =
                assertThrows(IllegalStateException.class, () -> check(rules)).getMessage();
        assertTrue(message.startsWith("Settings."), message);
    }

    private static void check(Limited rules) {
        ServiceSimulation.of(Service.of(Limited.class, tx -> rules))
                .calls((it, turn) -> it.limit())
                .inOneGroup();
    }
}
