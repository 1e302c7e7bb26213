package dev.seaworthy.typed;

import static dev.seaworthy.typed.Sandbox.assertFails;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class EncodingTest {
    enum Size {
        SMALL,
        LARGE
    }

    sealed interface Tree {}

    record Leaf(int value) implements Tree {
        Leaf {
            Objects.checkIndex(value, 100);
        }
    }

    record Fork(List<Tree> children) implements Tree {}

    record Box<T>(T content) {}

    record Everything(
            boolean flag,
            double ratio,
            String text,
            BigDecimal price,
            UUID id,
            Instant at,
            Duration span,
            Optional<LocalDate> day,
            Set<Size> sizes,
            Map<Box<Long>, Tree> trees) {}

    record Colliding(int value) {
        @Override
        public int hashCode() {
            throw new AssertionError("a client can make hash tables take quadratic time");
        }
    }

    interface Echo {
        default boolean has(Set<Colliding> all, Colliding one) {
            return all.contains(one);
        }

        default Everything all(Everything value) {
            return value;
        }

        default Tree tree(Tree value) {
            return value;
        }

        default byte[] bytes(byte[] value) {
            return value;
        }

        default BigDecimal price(BigDecimal value) {
            return value;
        }
    }

    private static final Everything VALUE = new Everything(
            true,
            Double.parseDouble("2e23"),
            "é\"\n\37😀",
            new BigDecimal("1.50"),
            new UUID(1, 2),
            Instant.ofEpochMilli(1),
            Duration.ofMinutes(1),
            Optional.empty(),
            Set.of(Size.LARGE, Size.SMALL),
            Map.of(new Box<>(9L), new Leaf(1), new Box<>(10L), new Fork(List.of())));

    private final Driver driver =
            new Driver(Service.of(Echo.class, tx -> new Echo() {}).inMemory());
    private final Echo echo = driver.client(Echo.class);

    @Test
    void valuesHaveOneStoredForm() {
        assertEquals(VALUE, echo.all(VALUE));
        assertArrayEquals(new byte[] {-1, 0}, echo.bytes(new byte[] {-1, 0}));
        assertEquals(
                List.of(
                        "['all',[{'at':'1970-01-01T00:00:00.001Z','day':null,'flag':true,"
                                + "'id':'00000000-0000-0001-0000-000000000002','price':'1.50','ratio':2.0E23,"
                                + "'sizes':['SMALL','LARGE'],'span':'PT1M','text':'é\\'\\n\\u001F\\uD83D\\uDE00',"
                                + "'trees':[{'content':10},{'Fork':{'children':[]}},{'content':9},{'Leaf':{'value':1}}]}]]"
                                + "",
                        "['bytes',['/wA=']]"),
                driver.commands);
    }

    @Test
    void collectionsThatWereReadAreUnmodifiable() {
        assertThrows(UnsupportedOperationException.class, echo.all(VALUE).sizes()::clear);
        assertThrows(UnsupportedOperationException.class, echo.all(VALUE).trees()::clear);
    }

    @Test
    void malformedCommandIsRefusedWithItsCause() {
        Map.of(
                        "",
                        "must be an array",
                        "['nothing',[]]",
                        "unknown command nothing",
                        "['tree',[]]",
                        "argument1 must be an object",
                        "['tree',[{'java.io.File':{}}]]",
                        "unknown record java.io.File",
                        "['tree',[{'Leaf':{}}]]",
                        "argument1.Leaf.value is missing",
                        "['tree',[{'Leaf':{'value':1,'more':1}}]]",
                        "unknown component more",
                        "['tree',[{'Leaf':{'value':100}}]]",
                        "refused by the constructor",
                        "['tree',[{'Leaf':{'value':4294967297}}]]",
                        "out of range",
                        "['price',['1e999999999']]",
                        "no valid BigDecimal",
                        "['tree',[" + "{'Fork':{'children':[".repeat(50_000),
                        "100 levels")
                .forEach((command, cause) -> {
                    String reply = driver.send(command);
                    assertTrue(reply.contains("'-refused'") && reply.contains(cause), reply);
                });
    }

    @Test
    void noChangeOfACommandHalts() {
        echo.all(VALUE);
        byte[] whole = driver.commands.get(0).replace('\'', '"').getBytes(UTF_8);
        for (int at = 0; at < whole.length; at++) {
            assertTrue(new String(driver.execute(Arrays.copyOf(whole, at)).join(), UTF_8).contains("-refused"));
            for (byte other : "\0\"[]{},:-9e\\é".getBytes(UTF_8)) {
                byte[] changed = whole.clone();
                changed[at] = other;
                assertEquals('[', driver.execute(changed).join()[0]);
            }
        }
    }

    @Test
    void setsOfRecordsAreNotHashed() {
        assertEquals("[1,'+ok',true]", driver.send("['has',[[{'value':2},{'value':1}],{'value':1}]]"));
        assertEquals("[2,'+ok',false]", driver.send("['has',[[{'value':2}],{'value':1}]]"));
    }

    /** These two bytes are an overlong form of the letter t. */
    @Test
    void invalidUtf8IsRefused() {
        byte[] command = "[\"by\301\264es\",[\"\"]]".getBytes(StandardCharsets.ISO_8859_1);
        assertTrue(new String(driver.execute(command).join(), UTF_8).contains("-refused"));
    }

    @Test
    void clientSendsNoNull() {
        assertFails("not sent: tree.argument1.Fork.children is null", () -> echo.tree(new Fork(null)));
    }
}
