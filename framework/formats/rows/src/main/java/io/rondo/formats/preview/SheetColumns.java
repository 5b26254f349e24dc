package io.rondo.formats.preview;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.formats.Excel;
import io.rondo.formats.csv.CsvOptions;
import io.rondo.formats.csv.CsvPreview;
import io.rondo.formats.shape.Shape;
import io.rondo.formats.sheet.Workbook;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The columns of a sheet: that which is asked for, or else the first visible one of the first workbook. */
final class SheetColumns extends CsvColumns {
    private String sheet;

    /** Those of the first workbook; null until it is opened. */
    private List<String> sheets;

    SheetColumns(Preview.Request request) {
        super(request, request.csvOptions());
        sheet = request.sheet();
    }

    @Override
    CsvPreview preview(InputFile file, FileSlice slice, String setting, int maxRows) throws IOException {
        if (sheets == null) {
            try (Workbook workbook = Workbook.library().open(file)) {
                sheets = workbook.sheets();
                if (sheet.isEmpty() && (sheets.size() > 1 || sheets.stream().anyMatch(workbook::isHidden))) {
                    sheet = sheets.stream()
                            .filter(name -> !workbook.isHidden(name))
                            .findFirst()
                            .orElse(sheets.get(0));
                }
            }
        }
        return CsvPreview.ofSheet(file, slice, sheet, setting, maxRows);
    }

    @Override
    Shape.Struct guess(boolean allRows, Consumer<String> notes) {
        if (sheets.size() > 1) {
            notes.accept("Only the sheet " + RecordSource.literal(sheet) + " is read. See another with --sheet: "
                    + sheets.stream()
                            .filter(name -> !name.equals(sheet))
                            .map(RecordSource::literal)
                            .collect(Collectors.joining(", "))
                    + ".");
        }
        return super.guess(allRows, notes);
    }

    @Override
    String input(String path) {
        String options = neededOptions().isEmpty() ? "" : ", " + neededOptions();
        return "Excel.rows(" + path + ", Row.class"
                + (sheet.isEmpty() && options.isEmpty() ? "" : ", " + RecordSource.literal(sheet) + options) + ")";
    }

    @Override
    List<Class<?>> imports() {
        return neededOptions().isEmpty() ? List.of(Excel.class) : List.of(Excel.class, CsvOptions.class);
    }
}
