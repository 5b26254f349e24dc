package io.rondo.engine.executed.table;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.loop.Shape;
import io.rondo.plan.bytes.ByteOutput;
import io.rondo.plan.bytes.Utf8;

/**
 * Gives the strings of keys the form in which they come out of a shuffle, so that a key which has travelled equals one
 * which has not. Only a string with half a surrogate pair, as {@code substring} can leave it, has another.
 */
public final class TextKeys {
    private TextKeys() {}

    /** Replaces the columns that have such strings in the listed rows by changed copies, and returns the array. */
    public static Column[] canonical(Shape shape, Column[] keys, int[] rows, int count) {
        for (int i = 0; i < keys.length; i++) {
            if (shape.columns().get(i) == String.class && anyHasSurrogates(keys[i].objects, rows, count)) {
                keys[i] = throughBytes(keys[i], rows, count);
            }
        }
        return keys;
    }

    private static boolean anyHasSurrogates(Object[] strings, int[] rows, int count) {
        for (int i = 0; i < count; i++) {
            if (strings[rows[i]] != null && hasSurrogates((String) strings[rows[i]])) {
                return true;
            }
        }
        return false;
    }

    private static boolean hasSurrogates(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (Character.isSurrogate(text.charAt(i))) {
                return true;
            }
        }
        return false;
    }

    private static Column throughBytes(Column strings, int[] rows, int count) {
        Column copy = Column.ofObjects(strings.capacity());
        ByteOutput bytes = new ByteOutput(64);
        for (int i = 0; i < count; i++) {
            String text = (String) strings.objects[rows[i]];
            if (text != null && hasSurrogates(text)) {
                bytes.position = 0;
                Utf8.encode(text, bytes);
                text = Utf8.decode(bytes.bytes, 0, bytes.position);
            }
            copy.objects[rows[i]] = text;
        }
        return copy;
    }
}
