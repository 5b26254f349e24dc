package io.rondo.formats.csv;

import io.rondo.formats.row.NumberStyle;
import java.util.List;

/** What some numbers of a file show of its decimal mark. */
final class MarkEvidence {
    private final int delimiter;
    private boolean point;
    private boolean comma;

    /** The first number with a decimal comma, if it {@link #mayBeTypo}. It takes a second one to show the mark. */
    private String typo;

    MarkEvidence(CsvSyntax syntax) {
        delimiter = syntax.delimiter();
    }

    void add(List<String> numbers) {
        for (String number : numbers) {
            // Patterns are slow, and most numbers could only repeat what is known.
            if (!hasMark(number) || (point && hasOnly('.', ',', number)) || (comma && hasOnly(',', '.', number))) {
                continue;
            }
            NumberStyle own = styleOf(number);
            if (own == NumberStyle.POINT) {
                point = true;
            } else if (own == NumberStyle.COMMA && typo == null && mayBeTypo(number)) {
                typo = number;
            } else if (own == NumberStyle.COMMA) {
                comma = true;
            }
        }
    }

    /** Whether there are numbers with each mark, which leaves it open. */
    boolean conflicts() {
        return point && (comma || typo != null);
    }

    NumberStyle style() {
        if (point == comma || conflicts()) {
            return delimiter == ';' ? NumberStyle.SEMICOLONS : NumberStyle.USUAL;
        }
        return point ? NumberStyle.POINT : NumberStyle.COMMA;
    }

    /** Whether a text has a decimal comma that the evidence does not account for. */
    boolean isNewComma(String text) {
        return text.indexOf(',') >= 0 && !conflicts() && !text.equals(typo) && styleOf(text) == NumberStyle.COMMA;
    }

    /** For a number with a decimal comma: few files with commas between their fields have those on purpose. */
    boolean mayBeTypo(String number) {
        return delimiter == ',' && number.indexOf('.') < 0;
    }

    static boolean hasMark(String text) {
        return text.indexOf('.') >= 0 || text.indexOf(',') >= 0;
    }

    private static boolean hasOnly(char mark, char other, String text) {
        return text.indexOf(other) < 0 && text.indexOf(mark) == text.lastIndexOf(mark);
    }

    private static NumberStyle styleOf(String text) {
        return NumberStyle.shownBy(List.of(text), NumberStyle.USUAL);
    }
}
