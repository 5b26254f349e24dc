package io.rondo.engine.data.shuffle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.codec.ByteView;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.codec.Codecs;
import io.rondo.engine.data.codec.DataType;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LookupTableTest {
    private final Codec<Object> strings = Codecs.key(DataType.of(String.class));
    private final LookupTable.Builder builder = new LookupTable.Builder(Long.MAX_VALUE, bytes -> {});

    @Test
    void anEmptyTableHasNoKey() {
        assertEquals(List.of(), values(builder.build(), ""));
    }

    @Test
    void aRepeatedKeyIsNoticed() {
        for (int i = 0; i < 30_000; i++) {
            add("key " + i % 10_000, "" + i);
        }
        LookupTable table = builder.build();
        for (int i = 0; i < 10_000; i++) {
            assertEquals(List.of("" + (i + 20_000)), values(table, "key " + i));
        }
        assertEquals("key 0", strings.decode(table.repeatedKey().orElseThrow()));
    }

    @Test
    void keysOfOneHashAreToldApart() {
        List<String> keys = collidingKeys();
        keys.forEach(key -> add(key, key));
        LookupTable table = builder.build();
        keys.forEach(key -> assertEquals(List.of(key), values(table, key)));
        assertTrue(table.repeatedKey().isEmpty());
    }

    @Test
    void aKeyIsNotFoundByItsHashAlone() {
        List<String> keys = collidingKeys();
        add(keys.get(0), "value");
        assertEquals(List.of(), values(builder.build(), keys.get(1)));
    }

    @Test
    void theValueOfNoKeyIsSharedOnlyIfItCannotChange() {
        builder.add(new ByteView().set(bytes(""), 0, 0), new ByteView().set(bytes("total"), 0, 5));
        LookupTable table = builder.build();
        Codec<Object> noKeys = Codecs.key(DataType.of(Void.class));
        LookupTable.Reader texts = table.reader(noKeys, strings);
        assertEquals("total", texts.get(null));
        assertSame(texts.get(null), texts.get(null));
        LookupTable.Reader arrays = table.reader(noKeys, Codecs.value(DataType.of(byte[].class)));
        assertNotSame(arrays.get(null), arrays.get(null));
    }

    private static List<String> collidingKeys() {
        Map<Integer, String> seen = new HashMap<>();
        for (int i = 0; ; i++) {
            String key = "" + i;
            String other = seen.put((int) TableHash.of(bytes(key), 0, key.length()), key);
            if (other != null) {
                return List.of(other, key);
            }
        }
    }

    private void add(String key, String value) {
        builder.add(
                new ByteView().set(bytes(key), 0, key.length()), new ByteView().set(bytes(value), 0, value.length()));
    }

    /** Other bytes follow, as in a segment. */
    private static byte[] bytes(String text) {
        return (text + "#".repeat(16)).getBytes(StandardCharsets.US_ASCII);
    }

    private List<Object> values(LookupTable table, String key) {
        return Stream.ofNullable(table.reader(strings, strings).get(key)).toList();
    }
}
