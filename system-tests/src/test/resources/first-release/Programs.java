package jobs;

import io.rondo.api.*;
import io.rondo.api.compress.CompressedOutput;
import io.rondo.api.format.TextTable;
import library.Formats;

/** Programs for release d0439ca, which compile against today's API too. */
public final class Programs {
    private Programs() {}

    public static final class Words implements Mapper<Long, String, String, Long> {
        @Override
        public void map(Long offset, String line, Emitter<String, Long> out) {
            for (String word : line.split("\\s+")) {
                out.emit(word, 1L);
            }
        }
    }

    public static final class OwnFormats implements Program {
        @Override
        public void define(Plan plan, Args args) {
            Mapped<String, Long> fields = plan.read(Formats.fields(args.get(0))).map(Words.class);
            Mapped<String, Long> lines = plan.read(Formats.linesWithoutFirstByte(args.get(1))).map(Words.class);
            Formats.counted(fields, lines).reducers(3).write(Formats.hex(args.get(2)));
        }
    }

    public static final class OwnCompression implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.read(Text.lines(args.get(0))).map(Words.class).fold(Long::sum).write(Formats.gzippedTable(args.get(1)));
        }
    }

    public static final class Copy implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.read(KeyValue.text(args.get(0)))
                    .map(new Identity<>(), String.class, String.class)
                    .write(new Output<>(args.get(1), new CompressedOutput<>(new TextTable<>(), "gzip")));
        }
    }
}
