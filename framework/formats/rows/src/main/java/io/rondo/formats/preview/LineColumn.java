package io.rondo.formats.preview;

import io.rondo.api.Text;
import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.api.io.RecordReader;
import io.rondo.formats.file.Note;
import io.rondo.formats.shape.Shape;
import io.rondo.plan.format.TextLines;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Lines of text, as one column. */
final class LineColumn extends Sample {
    private static final String NAME = "line";

    private static final int LINES_FOR_WIDTHS = 200;
    private static final int MAX_TITLES = 10;

    private final Preview.Request request;

    /** The first ones of the first file; null until it is added. */
    private List<String> head;

    LineColumn(Preview.Request request) {
        super(request.rowsToShow());
        this.request = request;
    }

    static List<String> firstLines(InputFile file, FileSlice slice, Preview.Request request, int count)
            throws Exception {
        List<String> lines = new ArrayList<>();
        try (RecordReader<Long, String> reader =
                new TextLines().configured(request.settings()).open(file, slice)) {
            while (lines.size() < count && reader.next()) {
                lines.add(reader.value());
            }
        }
        return lines;
    }

    @Override
    void add(InputFile file, FileSlice slice) throws Exception {
        head = head == null ? firstLines(file, slice, request, LINES_FOR_WIDTHS) : head;
        firstLines(file, slice, request, request.rowsToShow() - shown.size())
                .forEach(line -> shown.add(new HashMap<>(Map.of(NAME, line))));
    }

    @Override
    boolean wantsMore() {
        return showsMore();
    }

    @Override
    Shape.Struct columns(boolean allFiles, Consumer<Note> notes) {
        // Comments, or a title that an empty line ends, are not aligned.
        int above = IntStream.range(0, head.size() - 1)
                .filter(line -> head.get(line).startsWith("#")
                        || (line < MAX_TITLES && head.get(line).isBlank()))
                .reduce(0, (lines, line) -> line == lines || line < MAX_TITLES ? line + 1 : lines);
        List<String> widths = widths(head.stream()
                .skip(above)
                .filter(line -> !line.isBlank())
                .map(line -> line.codePoints().toArray())
                .toList());
        if (widths.size() > 1
                && !joinsFields(widths, head.subList(above, head.size()))
                && head.stream().anyMatch(line -> line.strip().contains("  "))) {
            notes.accept(Note.notice("The first lines are aligned. To read fields of fixed widths, use -D rondo.csv="
                    + (above == 0 ? "widths=%s" : "'skip=" + above + " widths=%s'").formatted(String.join(",", widths))
                    + "."));
        }
        return new Shape.Struct(List.of(new Shape.Member(NAME, new Shape.Scalar(String.class))));
    }

    /** Whether some field has a run of spaces within it in most lines, as when a remark lies across several columns. */
    private static boolean joinsFields(List<String> widths, List<String> lines) {
        Pattern fields = Pattern.compile(
                widths.stream().map(width -> "(.{0," + width + "})").collect(Collectors.joining()));
        long joined = lines.stream()
                .map(fields::matcher)
                .filter(line -> line.lookingAt()
                        && IntStream.rangeClosed(1, widths.size())
                                .anyMatch(field -> line.group(field).strip().contains("  ")))
                .count();
        return 2 * joined > lines.size();
    }

    /** A field begins after each place at which no line has a character. */
    private static List<String> widths(List<int[]> lines) {
        BitSet filled = new BitSet();
        lines.forEach(line ->
                IntStream.range(0, line.length).filter(at -> line[at] != ' ').forEach(filled::set));
        List<String> widths = new ArrayList<>();
        for (int start = 0, next; lines.size() > 2 && start < filled.length(); start = next) {
            int found = filled.nextSetBit(filled.nextClearBit(filled.nextSetBit(start)));
            next = found < 0 ? filled.length() : found;
            widths.add(Integer.toString(next - start));
        }
        return widths;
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

    @Override
    TableLayout layout() {
        return new TableLayout(FileFormat.TEXT);
    }
}
