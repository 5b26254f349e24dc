package io.rondo.base.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class JsonQuotingTest {
    @Test
    void quotesBackslashesAndControlCharactersAreEscaped() {
        String escaped = "\"\\\"zwölf\\\" \\\\ \\u000a\"";
        assertEquals(escaped, Json.quote("\"zwölf\" \\ \n"));
        assertEquals(escaped, Json.quoteForUtf8("\"zwölf\" \\ \n"));
    }

    @Test
    void surrogatesAreEscapedUnlessTheCallerEncodesThem() {
        String tree = Character.toString(0x1f332);
        assertEquals("\"\\ud83c\\udf32\"", Json.quote(tree));
        assertEquals("\"" + tree + "\"", Json.quoteForUtf8(tree));
    }
}
