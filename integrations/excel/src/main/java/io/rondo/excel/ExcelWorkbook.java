package io.rondo.excel;

import io.rondo.formats.row.BadValue;
import io.rondo.formats.sheet.CellRange;
import io.rondo.formats.sheet.Workbook;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** The sheets of a workbook, and the tables that they declare. */
final class ExcelWorkbook implements Workbook {
    private final Archive archive;
    private final Map<String, Sheet> sheets = new LinkedHashMap<>();
    private final CellValues values;

    /** Whether the workbook asks Excel to compute its formulas when it is opened. */
    private boolean recalculates;

    /** Null until it matters. */
    private Boolean hasResults;

    private record Sheet(String part, boolean hidden) {}

    ExcelWorkbook(Archive archive) throws IOException {
        this.archive = archive;
        String main = part("", "officeDocument", "xl/workbook.xml");
        Map<String, String> parts = new HashMap<>();
        archive.relationships(main).forEach(relationship -> parts.put(relationship.id(), relationship.part()));
        boolean from1904 = false;
        try (XmlPart xml = archive.open(main)) {
            if (!xml.name().equals("workbook")) {
                throw new BadValue("it is a document of another kind than a workbook");
            }
            while (xml.next(XmlPart.ROOT)) {
                switch (xml.name()) {
                    case "workbookPr" -> from1904 |= xml.isOn("date1904");
                    case "calcPr" -> recalculates = xml.isOn("fullCalcOnLoad");
                    case "sheet" -> addSheet(xml, parts);
                    default -> {}
                }
            }
        }
        values = new CellValues(
                archive,
                part(main, "sharedStrings", "xl/sharedstrings.xml"),
                part(main, "styles", "xl/styles.xml"),
                from1904);
    }

    private String part(String source, String kind, String usual) throws IOException {
        return archive.related(source, kind).stream().findFirst().orElse(usual);
    }

    private void addSheet(XmlPart xml, Map<String, String> parts) {
        String name = xml.attribute("name");
        String id = xml.attribute("id");
        if (!id.isEmpty()) { // a module of macros is listed without a part
            sheets.put(
                    name,
                    new Sheet(
                            parts.getOrDefault(id, "the sheet " + name),
                            xml.attribute("state").matches("hidden|veryHidden")));
        }
    }

    @Override
    public List<String> sheets() {
        return List.copyOf(sheets.keySet());
    }

    @Override
    public boolean isHidden(String sheet) {
        return sheets.get(sheet).hidden();
    }

    @Override
    public List<Table> tables(String sheet) throws IOException {
        List<Table> tables = new ArrayList<>();
        for (String part : archive.related(sheets.get(sheet).part(), "table")) {
            try (XmlPart xml = archive.open(part)) {
                tables.add(table(xml));
            }
        }
        tables.sort(Comparator.comparingInt((Table table) -> table.range().firstRow())
                .thenComparingInt(table -> table.range().firstColumn()));
        return tables;
    }

    private static Table table(XmlPart xml) {
        String name = xml.attribute("displayName");
        String cells = xml.attribute("ref");
        boolean hasHeader = xml.number("headerRowCount", 1) > 0;
        int totals = xml.number("totalsRowCount", 0);
        List<String> columns = new ArrayList<>();
        while (xml.next("tableColumn", XmlPart.ROOT)) {
            columns.add(XmlPart.unescaped(xml.attribute("name")));
        }
        return new Table(
                name, CellRange.parse(cells.contains(":") ? cells : cells + ":" + cells), hasHeader, totals, columns);
    }

    @Override
    public boolean hasDataModel() {
        return archive.has("xl/model/item.data");
    }

    @Override
    public Rows rows(String sheet, Consumer<String> notes) throws IOException {
        return new SheetReader(archive.open(sheets.get(sheet).part()), this, values, notes);
    }

    boolean recalculates() {
        return recalculates;
    }

    /** Whether any formula has a result that no writer would store as a placeholder. */
    boolean hasResults() throws IOException {
        if (hasResults == null) {
            boolean found = false;
            for (Sheet sheet : sheets.values()) {
                try (XmlPart xml = archive.open(sheet.part())) {
                    while (!found && xml.next("c", XmlPart.ROOT)) {
                        StoredCell cell = StoredCell.read(xml);
                        found = cell.formula() != null && !cell.lacksValue() && !cell.mayBePlaceholder();
                    }
                }
            }
            hasResults = found;
        }
        return hasResults;
    }

    @Override
    public void close() throws IOException {
        archive.close();
    }
}
