package dev.seaworthy.service.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LargeIntegersTest {
    /** Single quotes mark the numbers that become strings. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "'9007199254740992'",
                "[9007199254740991,-9007199254740991,'-9007199254740992', '9223372036854775807']",
                "{\"ü😀\":'1152921504606847001',\"a\":{\"b\" : '1152921504606847002'}}",
                "[\"1152921504606847001\",1152921504606847001.5,1.152921504606847E18]"
            })
    void onlyIntegersThatJavaScriptWouldRoundAreQuoted(String marked) {
        assertEquals(marked.replace('\'', '"'), LargeIntegers.quote(marked.replace("'", "")));
    }
}
