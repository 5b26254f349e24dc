package io.rondo.base.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AddressTest {
    @ParameterizedTest
    @CsvSource({
        "a.example.org:1, a.example.org:1",
        "192.0.2.1:1, 192.0.2.1:1",
        "::1:7000, [::1]:7000",
        "[::]:1, [::]:1",
        "[2001:DB8:0:0:0:0:0:01]:1, [2001:db8::1]:1",
        "[2001:db8:0:0:1:0:0:0]:1, [2001:db8:0:0:1::]:1",
        "[2001:db8:0:1:10:0:100:1]:1, [2001:db8:0:1:10:0:100:1]:1",
        "[2001:db80:0:0:1:0:0:1]:1, [2001:db80::1:0:0:1]:1"
    })
    void anAddressHasOneText(String given, String text) {
        assertEquals(text, Address.parse(given).toString());
        assertEquals(Address.parse(text), Address.parse(given));
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "2001:db8::1", "[2001:db8::1]", "[2001:db8::g]:1"})
    void anAddressNeedsAHostAndAPort(String text) {
        assertThrows(IllegalArgumentException.class, () -> Address.parse(text));
    }
}
