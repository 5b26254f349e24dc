package io.rondo.formats.row;

/**
 * What is known of the decimal mark of a text. It decides numbers such as 1.234 and 1,234, whose separator may also
 * group digits.
 */
public enum NumberStyle {
    /** Either mark is read. A single point is the decimal mark, and 1,234 is read only as a whole number. */
    USUAL,
    /**
     * Either mark is read, in a file with semicolons. 1,234 has a fraction, and 1.234 is read only as a whole number. As
     * that, 12.000 is ambiguous.
     */
    SEMICOLONS,
    /** The decimal mark is a point, and commas group digits. */
    POINT,
    /** The decimal mark is a comma, and points group digits. */
    COMMA;

    /**
     * {@link #POINT} or {@link #COMMA}, if some of the texts are numbers only with that mark and none only with the
     * other. Nulls are ignored.
     */
    public static NumberStyle shownBy(Iterable<String> texts, NumberStyle otherwise) {
        boolean point = false;
        boolean comma = false;
        for (String text : texts) {
            if (text != null) {
                boolean withPoint = NumberTexts.fits(text, POINT);
                boolean withComma = NumberTexts.fits(text, COMMA);
                point |= withPoint && !withComma;
                comma |= withComma && !withPoint;
            }
        }
        return point == comma ? otherwise : point ? POINT : COMMA;
    }
}
