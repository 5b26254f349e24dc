package io.rondo.excel;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.dhatim.fastexcel.reader.Cell;
import org.dhatim.fastexcel.reader.CellType;

/** Gives the value of each cell of a sheet as text. */
final class CellTexts {
    /** How a workbook stores a character that XML cannot hold. */
    private static final Pattern ESCAPE = Pattern.compile("_x(\\p{XDigit}{4})_");

    private static final Pattern ERROR = Pattern.compile("#[A-Z/0]+[!?]|#N/A");

    private static final Pattern INDENTATION = Pattern.compile("\\n[ \\t]+");

    private final Archive archive;
    private final Consumer<String> notes;
    private final Map<Integer, NumberFormat> formats = new HashMap<>();
    private boolean toldOfFormula;
    private boolean toldOfError;

    CellTexts(Archive archive, Consumer<String> notes) {
        this.archive = archive;
        this.notes = notes;
    }

    String of(Cell cell) {
        if (cell.getFormula() != null && lacksResult(cell.getRawValue())) {
            if (!toldOfFormula) {
                notes.accept(
                        "formulas such as that in " + cell.getAddress()
                                + " have no stored result, and are read as their text. Open and save the workbook to compute them");
            }
            toldOfFormula = true;
            return "=" + cell.getFormula();
        } else if (cell.getValue() instanceof BigDecimal number) {
            return formats.computeIfAbsent(
                            cell.getDataFormatId(), id -> NumberFormat.of(id, cell.getDataFormatString()))
                    .text(cell, number);
        }
        String stored = cell.getText();
        String text = archive.indented() && stored.startsWith("\n")
                ? INDENTATION.matcher(stored).replaceAll("")
                : stored;
        if (!toldOfError
                && cell.getType() != CellType.STRING
                && ERROR.matcher(text).matches()) {
            notes.accept("errors such as " + text + " in " + cell.getAddress()
                    + " are read as text. To read one as null, use -D rondo.csv='null= null=" + text + "'");
            toldOfError = true;
        }
        return text.contains("_x")
                ? ESCAPE.matcher(text)
                        .replaceAll(escape ->
                                Matcher.quoteReplacement(Character.toString(Integer.parseInt(escape.group(1), 16))))
                : text;
    }

    /** In place of a result, openpyxl stores nothing and XlsxWriter a zero. */
    private boolean lacksResult(String stored) {
        return stored == null || (!archive.computed() && (stored.isEmpty() || stored.equals("0")));
    }
}
