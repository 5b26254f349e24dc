package jobs;

import io.rondo.api.*;
import io.rondo.api.codec.*;
import io.rondo.api.compress.*;
import io.rondo.api.format.TextTable;
import io.rondo.api.io.*;
import io.rondo.api.io.Readable;
import io.rondo.api.local.KeptCounters;
import io.rondo.api.plan.KeyHash;
import java.io.IOException;
import java.util.*;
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
            Mapped<String, Long> lines =
                    plan.read(Formats.linesWithoutFirstByte(args.get(1))).map(Words.class);
            Formats.counted(fields, lines).reducers(3).write(Formats.hex(args.get(2)));
        }
    }

    public static final class OwnCompression implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.read(Text.lines(args.get(0)))
                    .map(Words.class)
                    .fold(Long::sum)
                    .write(Formats.gzippedTable(args.get(1)));
        }
    }

    public record Visit(String page, long time) {}

    /** Writes what the plan and its shuffles say of themselves. */
    public static final class Getters implements Program {
        @Override
        public void define(Plan plan, Args args) {
            List<Object> said = new ArrayList<>(Arrays.asList(plan.givenName(), plan.speculation()));
            plan.name("asked").speculation(false);
            said.addAll(List.of(plan.givenName(), plan.speculation()));
            Mapper<Long, Void, Visit, Long> visits = (n, none, out) -> out.emit(new Visit("p" + n % 2, n), n);
            Shuffled<Visit, Long> shuffled = plan.read(Range.of(4, 1))
                    .map(visits, Visit.class, Long.class)
                    .groupBy("page");
            note(shuffled, said);
            shuffled = shuffled.partitionBy((visit, parts) -> 0).reducers(3);
            note(shuffled, said);
            shuffled.reduce((Visit visit, Iterable<Long> times, Emitter<String, String> out) ->
                            out.emit(visit.page(), said.toString()))
                    .write(Text.table(args.get(0)));
        }

        private static void note(Shuffled<?, ?> shuffled, List<Object> said) {
            said.addAll(List.of(
                    shuffled.keyType(), shuffled.valueType(), shuffled.groupComponents(), shuffled.totalOrder()));
            said.addAll(List.of(shuffled.combiner() == null, shuffled.partitioner() == null, shuffled.reducerCount()));
        }
    }

    /** Writes what the small public parts of that release give. */
    public static final class OwnParts implements Program, InputFormat<Long, String> {
        @Override
        public void define(Plan plan, Args args) {
            plan.read(new Input<>(List.of(args.get(0)), this, Long.class, String.class, Optional.empty()))
                    .map(Words.class)
                    .write(Text.table(args.get(1)));
        }

        public boolean splittable() {
            return false;
        }

        public String name() {
            return "parts";
        }

        public RecordReader<Long, String> open(Readable file, FileSlice slice) throws IOException {
            CompressedBytes bytes = new CompressedBytes(slice.uri(), file, 0);
            List<Object> said = new ArrayList<>(List.of(bytes.take(), bytes.take(), bytes.position()));
            try {
                bytes.seek(file.length());
                bytes.take();
            } catch (CorruptFile e) {
                said.add("corrupt");
            }
            try {
                Codecs.grouped(Codecs.key(Long.class), List.of("page"));
            } catch (NoCodecException e) {
                said.add("no-codec");
            }
            ByteOutput number = new ByteOutput(1);
            new LongValueCodec().write(-300L, number);
            said.add(KeyHash.hash(number.bytes, 0, number.position));
            said.add(new LongValueCodec().read(new ByteInput().reset(number.bytes, 0, number.position)));
            KeptCounters counters = new KeptCounters();
            counters.counter("own", "calls").add(2);
            said.addAll(List.of(counters.values(), List.of(Generics.arguments(Words.class, Mapper.class))));
            Iterator<Object> rest = said.iterator();
            return new RecordReader<>() {
                private String value;

                public boolean next() {
                    value = rest.hasNext() ? rest.next().toString() : null;
                    return value != null;
                }

                public Long key() {
                    return 0L;
                }

                public String value() {
                    return value;
                }

                public long offset() {
                    return 0;
                }

                public void close() throws IOException {
                    file.close();
                }
            };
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
