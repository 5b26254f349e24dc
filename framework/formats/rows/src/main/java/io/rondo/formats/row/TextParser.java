package io.rondo.formats.row;

/** Reads the values of one type from text. */
interface TextParser {
    /** Returns no null. It refuses with {@link UnfitText}, or with the exceptions of the JDK's parsers. */
    Object parse(String text, NumberStyle style);
}
