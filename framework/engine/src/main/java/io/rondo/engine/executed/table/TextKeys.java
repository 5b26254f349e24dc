package io.rondo.engine.executed.table;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.batch.Compact;
import io.rondo.engine.data.loop.Shape;
import io.rondo.plan.bytes.ByteOutput;
import io.rondo.plan.bytes.ByteScan;
import io.rondo.plan.bytes.Utf8;

/**
 * Makes the texts of keys comparable, whichever way they came. A string must first get the form in which it comes out of
 * a shuffle; only one whose lone surrogates stand for the bytes of a character has another. A compact text is
 * hashed and compared as that string would be.
 */
public final class TextKeys {
    private TextKeys() {}

    /** Replaces the columns that have such strings in the listed rows by changed copies, and returns the array. */
    public static Column[] canonical(Shape shape, Column[] keys, int[] rows, int count) {
        for (int i = 0; i < keys.length; i++) {
            if (shape.columns().get(i) == String.class
                    && keys[i].compact == null
                    && anyHasSurrogates(keys[i].objects, rows, count)) {
                keys[i] = throughBytes(keys[i], rows, count);
            }
        }
        return keys;
    }

    /** Whether a compact text equals a text in either form. */
    static boolean equal(Column texts, int row, Column other, int otherRow) {
        if (texts.isNull(row) || other.isNull(otherRow)) {
            return texts.isNull(row) && other.isNull(otherRow);
        } else if (other.compact == null) {
            return other.objects[otherRow].equals(Compact.getString(texts, row));
        }
        return texts.length(row) == other.length(otherRow)
                && ByteScan.equal(
                        texts.packed.bytes,
                        texts.start(row),
                        other.packed.bytes,
                        other.start(otherRow),
                        texts.length(row));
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
