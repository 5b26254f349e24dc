package io.rondo.formats.sheet;

import io.rondo.formats.row.BadValue;
import io.rondo.formats.sheet.Workbook.Table;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The cells in which a header and its rows are looked for.
 *
 * @param tables those that the sheet declares, if the area is all of it
 * @param beginsWithHeader whether the workbook says so
 */
record Area(Workbook workbook, String sheet, CellRange range, List<Table> tables, boolean beginsWithHeader) {
    static Area of(Workbook workbook, String sheet, Table table) {
        return new Area(workbook, sheet, table.withoutTotals(), List.of(), table.hasHeader());
    }

    /**
     * The areas that a reference of {@link io.rondo.formats.Excel} may mean; none only if no sheet has values. Throws {@link BadValue}.
     * Excel tells no names apart by their case, and allows no colon or wildcard in them.
     */
    static List<Area> named(Workbook workbook, String reference) throws IOException {
        boolean isSheet = sheetCalled(workbook, reference).isPresent();
        for (String sheet : isSheet || reference.isEmpty() ? List.<String>of() : workbook.sheets()) {
            for (Table table : workbook.tables(sheet)) {
                if (table.name().equalsIgnoreCase(reference)) {
                    return List.of(of(workbook, sheet, table));
                }
            }
        }
        if (!isSheet && reference.contains(":")) {
            int mark = reference.lastIndexOf('!');
            CellRange range = CellRange.parse(reference.substring(mark + 1));
            return sheets(workbook, unquoted(reference.substring(0, Math.max(0, mark)))).stream()
                    .map(sheet -> new Area(workbook, sheet, range, List.of(), false))
                    .toList();
        }
        List<Area> areas = new ArrayList<>();
        for (String sheet : sheets(workbook, reference)) {
            areas.add(new Area(workbook, sheet, CellRange.ALL, workbook.tables(sheet), false));
        }
        return areas;
    }

    static boolean isPattern(String reference) {
        return reference.contains("*") || reference.contains("?");
    }

    private static String unquoted(String name) {
        return name.matches("'.*'") ? name.substring(1, name.length() - 1).replace("''", "'") : name;
    }

    private static Optional<String> sheetCalled(Workbook workbook, String name) {
        return workbook.sheets().stream().filter(name::equalsIgnoreCase).findFirst();
    }

    private static List<String> sheets(Workbook workbook, String name) throws IOException {
        Optional<String> exact = sheetCalled(workbook, name);
        if (exact.isPresent()) {
            return List.of(exact.get());
        }
        String pattern = "(?ius)"
                + Pattern.quote(name).replaceAll("\\*+", "\\\\E.*\\\\Q").replace("?", "\\E.\\Q");
        List<String> filled = workbook.sheetsWithValues();
        List<String> found = filled.stream()
                .filter(sheet -> !workbook.isHidden(sheet) && (name.isEmpty() || sheet.matches(pattern)))
                .toList();
        if (found.isEmpty() && !name.isEmpty()) {
            throw new BadValue("it has no sheet " + name + (isPattern(name) ? " that is visible and has values" : "")
                    + ", but " + workbook.sheets());
        } else if (found.isEmpty() && !filled.isEmpty()) {
            throw unnamed(filled);
        }
        return found;
    }

    static BadValue unnamed(List<String> sheets) {
        return new BadValue("it has the sheets " + sheets + ". Name one, as in Excel.rows(path, type, "
                + quoted(sheets.get(0)) + "), or read all visible ones with \"*\"");
    }

    static String quoted(String name) {
        return '"' + name.replace("\"", "\\\"") + '"';
    }

    /** The reference to a range of this sheet, for messages. */
    String referenceTo(CellRange cells) {
        return quoted(sheet + "!" + cells);
    }
}
