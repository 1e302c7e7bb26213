package dev.seaworthy.typed;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seaworthy.typed.codec.Codecs;
import dev.seaworthy.typed.codec.Decoder;
import dev.seaworthy.typed.codec.InvalidValueException;
import java.math.BigDecimal;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which forms of a value are read besides the one that is written. */
class OtherFormsTest {
    record Item(long id, double weight, BigDecimal price, Optional<String> note) {}

    interface Items {
        default void add(Item item) {}
    }

    /** The last column is what release 0.6.0 has done, which a replay of its log must repeat. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'id':1,'weight':1,'price':'1','note':null}     | true  | true  | true
            {'id':'1','weight':1,'price':'1','note':null}   | true  | true  | false
            {'id':1,'weight':1,'price':'1'}                 | true  | true  | false
            {'id':1,'weight':1,'price':0.10,'note':null}    | true  | false | false
            {'id':1,'weight':'12f','price':'1','note':null} | false | false | true
            """)
    void eachSourceHasItsForms(String item, boolean asRow, boolean inCall, boolean inLogOfCommands) {
        assertEquals(asRow, isReadAsRow(item));
        assertEquals(inCall, isExecuted(item, true));
        assertEquals(inLogOfCommands, isExecuted(item, false));
    }

    private static boolean isReadAsRow(String item) {
        byte[] json = item.replace('\'', '"').getBytes(UTF_8);
        try {
            return Decoder.decode("a row", json, 1, in -> in.read("item", Codecs.of(Item.class, "an item"))) != null;
        } catch (InvalidValueException e) {
            return false;
        }
    }

    private static boolean isExecuted(String item, boolean hasOutcomes) {
        Driver driver = new Driver(Service.of(Items.class, _ -> new Items() {}).inMemory());
        driver.hasOutcomes = hasOutcomes;
        return driver.send("['add',[" + item + "]]").contains("+ok");
    }
}
