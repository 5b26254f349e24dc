package io.rondo.formats.text;

import io.rondo.formats.row.ScalarType;

/** A decimal mark that is not known beforehand, and takes work to find. */
public interface OpenMark {
    /** Whether 1.234 has a fraction. */
    boolean isPoint();

    /** Whether 2.5 has the wrong mark. */
    default boolean isComma() {
        return false;
    }

    /** As {@link ScalarType#parse}, for a type of numbers. */
    Object parse(ScalarType type, String text);
}
