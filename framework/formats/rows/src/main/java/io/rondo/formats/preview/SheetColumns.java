package io.rondo.formats.preview;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.engine.executed.connector.Connectors;
import io.rondo.formats.Excel;
import io.rondo.formats.csv.CsvOptions;
import io.rondo.formats.csv.CsvPreview;
import io.rondo.formats.file.Note;
import io.rondo.formats.shape.Shape;
import io.rondo.formats.sheet.Cell;
import io.rondo.formats.sheet.SheetPreview;
import io.rondo.formats.sheet.SheetRow;
import io.rondo.formats.sheet.Workbook;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The columns of a sheet: that which is asked for, or else the first visible one of the first workbook. */
final class SheetColumns extends CsvColumns {
    private static final int ROWS_FOR_HEADER = 20;

    private String sheet;

    /** If no sheet was asked for: another one that has the same columns, or follows a mere cover. */
    private Optional<String> rival = Optional.empty();

    /** Those of the first workbook; null until it is opened. */
    private List<String> sheets;

    /** Those of the sheet in the first workbook. */
    private List<Workbook.Table> tables = List.of();

    SheetColumns(Preview.Request request) {
        super(request, request.csvOptions());
        sheet = request.part();
    }

    @Override
    CsvPreview preview(InputFile file, FileSlice slice, String setting, int maxRows) throws IOException {
        try (Workbook workbook = Workbook.library().open(file)) {
            if (sheets == null) {
                sheets = workbook.sheetsWithValues();
                if (sheet.isEmpty() && (sheets.size() > 1 || sheets.stream().anyMatch(workbook::isHidden))) {
                    sheet = sheets.stream()
                            .filter(name -> !workbook.isHidden(name))
                            .findFirst()
                            .orElse(sheets.get(0));
                }
                for (String name : sheets) {
                    if (sheet.isEmpty() || sheet.equalsIgnoreCase(name)) {
                        tables = workbook.tables(name);
                    }
                }
            }
            CsvPreview preview = SheetPreview.of(workbook, reference(), setting, maxRows, request.lossless());
            boolean isCover = preview.names().size() < 2 || preview.rows().isEmpty();
            for (String other :
                    request.part().isEmpty() && !sheet.isEmpty() ? workbook.sheetsWithValues() : List.<String>of()) {
                if (rival.isEmpty()
                        && !other.equals(sheet)
                        && !workbook.isHidden(other)
                        && (isCover || hasHeader(workbook, other, preview.names()))) {
                    rival = Optional.of(other);
                }
            }
            return preview;
        }
    }

    private static boolean hasHeader(Workbook workbook, String sheet, List<String> names) throws IOException {
        try (Workbook.Rows rows = workbook.rows(sheet, note -> {})) {
            SheetRow row;
            for (int i = 0; i < ROWS_FOR_HEADER && (row = rows.next()) != null; i++) {
                if (row.cells().stream().map(Cell::text).toList().containsAll(names)) {
                    return true;
                }
            }
            return false;
        }
    }

    /** Of several tables in a sheet, more than one may have the record's columns. */
    private String reference() {
        return tables.size() > 1 ? tables.get(0).name() : sheet;
    }

    @Override
    Shape.Struct guess(boolean allRows, Consumer<Note> notes) {
        if (sheets.size() > 1 && sheets.stream().anyMatch(sheet::equalsIgnoreCase)) {
            String others = sheets.stream()
                    .filter(name -> !name.equalsIgnoreCase(sheet))
                    .map(RecordSource::literal)
                    .collect(Collectors.joining(", "));
            notes.accept(Note.notice("Only the sheet " + RecordSource.literal(sheet)
                    + " is read. See another with --sheet: " + others + "."));
        }
        rival.ifPresent(other -> notes.accept(Note.refusal("The rows may be in the sheet " + RecordSource.literal(other)
                + " as well as in " + RecordSource.literal(sheet) + ". Choose one, as with --sheet "
                + Connectors.shellWord(other) + ". If they have the same columns, --sheet '*' reads all.")));
        if (tables.size() > 1) {
            notes.accept(Note.refusal("The sheet has the tables " + tables + ". Choose one, as with --sheet "
                    + Connectors.shellWord(reference()) + " for the first, or give a range such as B7:H200."));
        }
        return super.guess(allRows, notes);
    }

    @Override
    String input(String path) {
        String options = neededOptions().isEmpty() ? "" : ", " + neededOptions();
        return "Excel.rows(" + path + ", Row.class"
                + (reference().isEmpty() && options.isEmpty() ? "" : ", " + RecordSource.literal(reference()) + options)
                + ")";
    }

    @Override
    List<Class<?>> imports() {
        return neededOptions().isEmpty() ? List.of(Excel.class) : List.of(Excel.class, CsvOptions.class);
    }

    @Override
    TableLayout layout() {
        return new TableLayout(FileFormat.EXCEL, super.layout().options(), List.of(reference()));
    }
}
