package io.rondo.formats.csv;

import io.rondo.formats.row.NumberStyle;
import java.util.List;

/** What {@link CsvOptions} say of a table that is already cut into cells, such as a sheet. */
public record GridOptions(CsvOptions given) {
    /** The name of the setting that {@link #withSetting} takes. */
    public static final String SETTING = CsvSetting.KEY;

    /** Adds the options that are still open. Throws {@link io.rondo.api.IllegalPlan} if the setting is wrong. */
    public GridOptions withSetting(String setting) {
        return new GridOptions(CsvSetting.addTo(given, setting));
    }

    public static boolean assertsHeader(String setting) {
        return CsvSetting.assertsHeader(setting);
    }

    public boolean givesFirstRow() {
        return given.gives(CsvOption.SKIP);
    }

    public int skippedRows() {
        return givesFirstRow() ? Integer.parseInt(given.text(CsvOption.SKIP)) : 0;
    }

    public int subheaderRows() {
        return given.subheaderRows();
    }

    public int footerRows() {
        return given.footerLines();
    }

    public boolean beginsComment(String firstCell) {
        return given.gives(CsvOption.COMMENT) && firstCell.startsWith(given.text(CsvOption.COMMENT));
    }

    public boolean trims() {
        return given.isOn(CsvOption.TRIM);
    }

    public boolean allowsLongRows() {
        return given.isOn(CsvOption.LONG_ROWS);
    }

    public List<String> nullTexts() {
        return given.nullTexts();
    }

    public boolean givesDecimalMark() {
        return given.gives(CsvOption.DECIMAL);
    }

    /** The style of numbers that are stored as text. */
    public NumberStyle numbers() {
        return ",".equals(given.text(CsvOption.DECIMAL)) ? NumberStyle.COMMA : NumberStyle.POINT;
    }

    /** The options as Java source; empty if none is given. */
    public String source() {
        List<String> calls = CsvSetting.calls(given);
        return calls.isEmpty() ? "" : "CsvOptions.DEFAULT." + String.join(".", calls);
    }
}
