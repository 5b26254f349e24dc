package io.rondo.base.text;

import java.util.List;

/** Estimates the bytes that texts take in the heap. */
public final class TextMemory {
    /** The string, the header of its array, and padding. */
    private static final long OVERHEAD = 44;

    private TextMemory() {}

    /** Returns 0 for null. A character takes one byte if all are in Latin-1, and two otherwise. */
    public static long of(String text) {
        if (text == null) {
            return 0;
        }
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) > 0xFF) {
                return OVERHEAD + 2L * text.length();
            }
        }
        return OVERHEAD + text.length();
    }

    /** Includes the references to the texts. */
    public static long of(List<String> texts) {
        long bytes = 0;
        for (String text : texts) {
            bytes += Integer.BYTES + of(text);
        }
        return bytes;
    }
}
