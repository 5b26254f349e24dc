package io.rondo.cli;

import static io.rondo.command.ExitCode.BAD_USE;
import static io.rondo.command.ExitCode.SUCCEEDED;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.api.Args;
import io.rondo.api.Dataset;
import io.rondo.api.Output;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.formats.Avro;
import io.rondo.formats.Csv;
import io.rondo.formats.Json;
import io.rondo.formats.Parquet;
import io.rondo.formats.row.Column;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A sender's new column is mentioned, and can become one of an appended directory. */
@Tag("slow")
class NewColumnsTest extends DailyRuns {
    record Old(long id, long day, String name) {}

    record Grown(long id, long day, @Column(optional = true) String coupon, String name) {}

    record Strict(long id, long day, String coupon, String name) {}

    record Numbered(
            long id, long day, @Column(optional = true) Long coupon, String name) {}

    record Retyped(
            String id, long day, @Column(optional = true) String coupon, String name) {}

    /** Arguments: record, format, input, format, output. A plus sign after the record adds columns. */
    public static final class Convert implements Program {
        @Override
        public void define(Plan plan, Args args) {
            convert(
                    plan,
                    args,
                    Map.<String, Class<? extends Record>>of(
                                    "Old",
                                    Old.class,
                                    "Grown",
                                    Grown.class,
                                    "Strict",
                                    Strict.class,
                                    "Numbered",
                                    Numbered.class,
                                    "Retyped",
                                    Retyped.class)
                            .get(args.get(0).replace("+", "")));
        }

        private static <R extends Record> void convert(Plan plan, Args args, Class<R> type) {
            Dataset<Long, R> rows = plan.read(
                    switch (args.get(1)) {
                        case "csv" -> Csv.rows(args.get(2), type);
                        case "json" -> Json.rows(args.get(2), type);
                        case "avro" -> Avro.rows(args.get(2), type);
                        default -> Parquet.rows(args.get(2), type);
                    });
            Output<Object, Record> out = switch (args.get(3)) {
                case "csv" -> Csv.rows(args.get(4));
                case "gzip" -> Csv.rows(args.get(4)).compressed("gzip");
                case "json" -> Json.rows(args.get(4));
                case "avro" -> Avro.rows(args.get(4));
                default -> Parquet.rows(args.get(4));
            };
            out = args.get(0).endsWith("+") ? out.addingColumns() : out;
            if (args.get(3).equals("days")) {
                rows.write(out, "day", row -> 7);
            } else {
                rows.write(out);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"gzip", "avro", "days"})
    void anOptionalComponentBecomesAColumnOnRequest(String format) throws IOException {
        put("1.csv", "id,day,name\n1,7,a\n");
        put("2.csv", "id,day,name,coupon\n2,7,b,SALE\n");
        String second = " csv @/2.csv " + format + " @/all";
        submit(SUCCEEDED, "--append", Convert.class, "Old csv @/1.csv " + format + " @/all");
        assertSays("call addingColumns()", submit(BAD_USE, "--append", Convert.class, "Grown" + second));
        assertSays("optional = true", submit(BAD_USE, "--append", Convert.class, "Strict+" + second));
        if (!format.equals("gzip")) {
            submit(BAD_USE, "--append", Convert.class, "Retyped+" + second);
        }

        submit(SUCCEEDED, "--append", Convert.class, "Grown+" + second);
        if (!format.equals("gzip")) {
            assertSays(
                    "has the columns",
                    submit(BAD_USE, "--append", Convert.class, "Numbered+ csv @/1.csv " + format + " @/all"));
        }
        submit(SUCCEEDED, "", Convert.class, "Grown " + format.replace("gzip", "csv") + " @/all csv @/out");
        assertEquals(List.of("1,7,,a", "2,7,SALE,b"), rows("out"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"csv", "json", "avro", "parquet"})
    @Tag("full")
    void aColumnThatTheRecordLacksIsMentionedOnce(String format) throws IOException {
        List<String> printed = new ArrayList<>();
        for (String delivery : List.of("Old", "Grown", "Strict")) {
            put("all.csv", "id,day,name,coupon\n2,7," + delivery + ",SALE\n");
            submit(SUCCEEDED, "", Convert.class, delivery + " csv @/all.csv " + format + " @/in/" + delivery);
            printed.add(submit(
                    SUCCEEDED,
                    "--append --incremental @/position",
                    Convert.class,
                    "Old " + format + " @/in csv @/out"));
        }
        assertEquals("", printed.get(0));
        assertSays("Old has no component for it: the column coupon, as in @/in/Grown/", printed.get(1));
        assertEquals("", printed.get(2));
    }
}
