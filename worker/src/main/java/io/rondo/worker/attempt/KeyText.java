package io.rondo.worker.attempt;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rondo.base.text.ControlCharacters;
import io.rondo.base.text.Excerpt;
import io.rondo.jobmaster.client.protocol.FrequentKey;
import java.lang.reflect.Field;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.StringJoiner;

/** Shows a key in a short line. It calls no method of the program's classes, since a {@code toString} may throw or never end. */
final class KeyText {
    private static final int MAX = FrequentKey.MAX_BYTES;

    private KeyText() {}

    /** @param ending follows the key, however much of that is left out */
    static String of(Object key, String ending) {
        String whole = ControlCharacters.escaped(shown(key));
        String text = whole + ending;
        for (int chars = Math.min(whole.length(), MAX); text.getBytes(UTF_8).length > MAX; chars--) {
            text = Excerpt.beginning(whole, chars) + "…" + ending;
        }
        return text;
    }

    private static String shown(Object key) {
        if (key == null) {
            return "null";
        } else if (key instanceof String text) {
            return '"' + Excerpt.beginning(text, MAX).replace("\\", "\\\\").replace("\"", "\\\"") + '"';
        } else if (key instanceof byte[] bytes) {
            return "0x" + HexFormat.of().formatHex(Arrays.copyOf(bytes, Math.min(bytes.length, MAX)));
        } else if (key instanceof Enum<?> constant) {
            return constant.name();
        } else if (key instanceof Record) {
            return components(key);
        }
        ClassLoader loader = key.getClass().getClassLoader();
        boolean ofJdk = loader == null || loader.equals(ClassLoader.getPlatformClassLoader());
        if (ofJdk && key instanceof List<?> list) {
            return list.stream().limit(MAX).map(KeyText::shown).toList().toString();
        }
        // The JDK's containers, which would ask their elements, are not comparable.
        return ofJdk && key instanceof Comparable
                ? key.toString()
                : "of the class " + key.getClass().getSimpleName();
    }

    private static String components(Object record) {
        StringJoiner text = new StringJoiner(", ", record.getClass().getSimpleName() + "[", "]");
        for (RecordComponent component : record.getClass().getRecordComponents()) {
            try {
                Field field = record.getClass().getDeclaredField(component.getName());
                field.setAccessible(true);
                text.add(component.getName() + "=" + shown(field.get(record)));
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("a record has a field for each component", e);
            }
        }
        return text.toString();
    }
}
