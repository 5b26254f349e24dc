package io.rondo.examples;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.io.Attempt;
import io.rondo.api.io.Committer;
import io.rondo.api.io.RecordReader;
import io.rondo.api.io.Sink;
import io.rondo.api.io.SinkWriter;
import io.rondo.api.io.Source;
import io.rondo.api.io.Split;
import java.io.IOException;
import java.io.OutputStream;
import java.io.Writer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.Month;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A custom source and sink. Reads the days of a year, and delivers each Friday the 13th in a single file to a directory
 * that another system watches. All workers must mount that directory.
 */
public final class Fridays implements Program {
    @Override
    public void define(Plan plan, Args args) {
        plan.read(new Days(Math.toIntExact(args.number(0))))
                .filter(day -> day.getDayOfMonth() == 13 && day.getDayOfWeek() == DayOfWeek.FRIDAY)
                .write(new Inbox(Path.of(args.get(1))));
    }

    record OneMonth(LocalDate first) implements Split {}

    /** The days of a year, keyed by their number, with one split per month. */
    record Days(int year) implements Source<Integer, LocalDate, OneMonth> {
        @Override
        public String name() {
            return "the days of " + year;
        }

        @Override
        public Class<Integer> keyType() {
            return Integer.class;
        }

        @Override
        public Class<LocalDate> valueType() {
            return LocalDate.class;
        }

        @Override
        public List<OneMonth> splits(long length) {
            return Stream.of(Month.values())
                    .map(month -> new OneMonth(LocalDate.of(year, month, 1)))
                    .toList();
        }

        @Override
        public RecordReader<Integer, LocalDate> open(OneMonth month) {
            return new RecordReader<>() {
                private int day;

                @Override
                public boolean next() {
                    return ++day <= month.first().lengthOfMonth();
                }

                @Override
                public Integer key() {
                    return value().getDayOfYear();
                }

                @Override
                public LocalDate value() {
                    return month.first().withDayOfMonth(day);
                }

                @Override
                public void close() {}
            };
        }
    }

    /** Stages each attempt in a hidden directory, joins the chosen files, and publishes the result by one rename. */
    record Inbox(Path directory) implements Sink<Object, Object> {
        @Override
        public String name() {
            return "the inbox " + directory;
        }

        @Override
        public SinkWriter<Object, Object> open(Attempt attempt) throws IOException {
            Path file = directory.resolve("." + attempt.job()).resolve(attempt.toString());
            Writer out = Files.newBufferedWriter(file);
            return new SinkWriter<>() {
                @Override
                public void write(Object key, Object value) throws IOException {
                    out.write(value + "\n");
                }

                @Override
                public String prepare() throws IOException {
                    out.flush();
                    return durable(file);
                }

                @Override
                public void close() throws IOException {
                    out.close();
                }
            };
        }

        @Override
        public Committer committer(String job, long call) {
            Path hidden = directory.resolve("." + job);
            return new Committer() {
                @Override
                public void reserve() throws IOException {
                    durable(Files.createDirectories(hidden)); // a late call leaves an empty directory at worst
                }

                @Override
                public String prepare(List<String> written) throws IOException {
                    Path ready = hidden.resolve("ready-" + call); // a late call writes a file of its own
                    try (OutputStream out = Files.newOutputStream(ready)) {
                        for (String name : written) {
                            Files.copy(hidden.resolve(name), out);
                        }
                    }
                    return durable(ready);
                }

                @Override
                public void publish(String ready) throws IOException {
                    if (!Files.notExists(hidden.resolve(ready))) { // else an earlier call has moved it
                        Files.move(
                                hidden.resolve(ready), directory.resolve(job + ".txt"), StandardCopyOption.ATOMIC_MOVE);
                    }
                    durable(hidden);
                }

                @Override
                public void clean(Optional<String> published) throws IOException {
                    if (Files.exists(hidden)) {
                        try (Stream<Path> files = Files.list(hidden)) {
                            for (Path file : files.toList()) {
                                Files.deleteIfExists(file);
                            }
                        }
                        Files.deleteIfExists(hidden);
                    }
                }
            };
        }

        /** Syncs a file and its directory to disk, and returns the file's name. */
        static String durable(Path file) throws IOException {
            for (Path path : List.of(file, file.getParent())) {
                try (FileChannel channel = FileChannel.open(path)) {
                    channel.force(true);
                }
            }
            return file.getFileName().toString();
        }
    }
}
