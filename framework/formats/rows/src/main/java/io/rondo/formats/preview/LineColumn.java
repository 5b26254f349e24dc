package io.rondo.formats.preview;

import io.rondo.api.Text;
import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.api.io.RecordReader;
import io.rondo.formats.shape.Shape;
import io.rondo.plan.format.TextLines;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Lines of text, as one column. */
final class LineColumn extends Sample {
    private static final String NAME = "line";

    private final int rowsToShow;

    LineColumn(int rowsToShow) {
        super(rowsToShow);
        this.rowsToShow = rowsToShow;
    }

    static List<String> firstLines(InputFile file, FileSlice slice, int count) throws Exception {
        List<String> lines = new ArrayList<>();
        try (RecordReader<Long, String> reader = new TextLines().open(file, slice)) {
            while (lines.size() < count && reader.next()) {
                lines.add(reader.value());
            }
        }
        return lines;
    }

    @Override
    void add(InputFile file, FileSlice slice) throws Exception {
        firstLines(file, slice, rowsToShow - shown.size())
                .forEach(line -> shown.add(new HashMap<>(Map.of(NAME, line))));
    }

    @Override
    boolean wantsMore() {
        return showsMore();
    }

    @Override
    Shape.Struct columns(boolean allFiles, Consumer<String> notes) {
        return new Shape.Struct(List.of(new Shape.Member(NAME, new Shape.Scalar(String.class))));
    }

    @Override
    String input(String path) {
        return "Text.lines(" + path + ")";
    }

    @Override
    String afterRead() {
        return ".map(Row::new)";
    }

    @Override
    List<Class<?>> imports() {
        return List.of(Text.class);
    }

    @Override
    boolean readsDirectories() {
        return false;
    }
}
