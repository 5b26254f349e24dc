package io.rondo.formats.preview;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.engine.executed.io.SplitReader.Opener;
import io.rondo.formats.avro.AvroInput;
import io.rondo.formats.csv.CsvInput;
import io.rondo.formats.csv.CsvOptions;
import io.rondo.formats.file.RowInput;
import io.rondo.formats.json.JsonFile;
import io.rondo.formats.json.JsonInput;
import io.rondo.formats.json.PlaceSearch;
import io.rondo.formats.json.RowPlace;
import io.rondo.formats.json.RowShape;
import io.rondo.formats.orc.OrcInput;
import io.rondo.formats.parquet.ParquetInput;
import io.rondo.formats.parquet.Where;
import io.rondo.formats.row.RowType;
import io.rondo.formats.sheet.SheetInput;
import io.rondo.plan.format.TextCharset;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;

/**
 * Where the rows lie in some files.
 *
 * @param place a workbook's sheet; or the {@link RowShape} of JSON, and the members that lead to the rows
 */
public record TableLayout(FileFormat format, CsvOptions options, List<String> place) {
    TableLayout(FileFormat format) {
        this(format, CsvOptions.DEFAULT, List.of());
    }

    public <R> RowInput<R> input(Class<R> type) {
        return switch (format) {
            case CSV -> new CsvInput<>(type, options);
            case EXCEL -> new SheetInput<>(type, place.get(0), options);
            case JSON -> new JsonInput<>(type, ofJson().members(), ofJson().shape());
            case PARQUET -> new ParquetInput<>(type, Where.ALL);
            case AVRO -> new AvroInput<>(RowType.of(type));
            case ORC -> new OrcInput<>(RowType.of(type));
            case TEXT -> throw new IllegalStateException("lines of text are no rows");
        };
    }

    /** Throws {@link io.rondo.api.IllegalPlan} if the rows of a later file of JSON may lie elsewhere. */
    public void confirm(FileSlice file, Opener opener, Preview.Request request) throws IOException {
        if (format == FileFormat.JSON && place.size() > 1) {
            try (InputFile opened = opener.open(file)) {
                PlaceSearch.confirm(new JsonFile(opened, file, TextCharset.named(request.settings())), ofJson());
            }
        }
    }

    /** The request for a file that is read in this layout, whatever it would seem to be alone. */
    public Preview.Request forOtherFiles(Preview.Request request) {
        return new Preview.Request(
                request.path(),
                request.format(),
                request.csvOptions(),
                request.rowsToShow(),
                request.rowsToGuess(),
                format == FileFormat.JSON ? ofJson().path() : request.part(),
                request.lossless());
    }

    private RowPlace ofJson() {
        return new RowPlace(RowShape.valueOf(place.get(0)), place.subList(1, place.size()));
    }

    /** The form in which it is stored with a job. */
    public List<String> words() {
        List<Object> words = new ArrayList<>(List.of(format, options.others().size()));
        options.others().forEach((name, value) -> Collections.addAll(words, name, value));
        Collections.addAll(words, options.delimiter(), options.header(), options.multiline(), options.nullText());
        words.addAll(place);
        return words.stream().map(Object::toString).toList();
    }

    public static TableLayout of(List<String> words) {
        Queue<String> rest = new ArrayDeque<>(words);
        FileFormat format = FileFormat.valueOf(rest.remove());
        Map<String, String> others = new HashMap<>();
        for (int left = Integer.parseInt(rest.remove()); left > 0; left--) {
            others.put(rest.remove(), rest.remove());
        }
        var options = new CsvOptions(
                rest.remove().charAt(0),
                Boolean.parseBoolean(rest.remove()),
                Boolean.parseBoolean(rest.remove()),
                rest.remove(),
                others);
        return new TableLayout(format, options, List.copyOf(rest));
    }
}
