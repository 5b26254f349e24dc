package io.rondo.tests.jdbc;

import io.rondo.formats.row.Decimal;
import io.rondo.tests.jdbc.WrittenDatabases.Kind;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** For each database, extreme values with what its client must print for them, and values that do not fit. */
@SuppressWarnings("ArrayRecordComponent")
final class WrittenValues {
    /** @param printed with bars in the place of tabs */
    record Table<R extends Record>(String columns, Class<R> type, List<R> rows, String printed) {}

    record Unfit(String column, Record row) {}

    record Usual(
            long id,
            boolean flag,
            byte tiny,
            float single,
            double wide,
            @Decimal(precision = 9, scale = 2) BigDecimal price,
            BigInteger huge,
            String order,
            LocalDate day,
            LocalTime clock,
            LocalDateTime localTime,
            Instant moment,
            OffsetDateTime offsetTime,
            Duration took,
            UUID token,
            DayOfWeek weekday,
            Integer missing) {}

    static final Usual USUAL = new Usual(
            Long.MIN_VALUE,
            true,
            Byte.MIN_VALUE,
            1.2345678f,
            0.1 + 0.2,
            new BigDecimal("1234567.89"),
            BigInteger.TEN.pow(30),
            "007",
            LocalDate.of(1500, 2, 28),
            LocalTime.parse("23:59:59.999999"),
            LocalDateTime.parse("2024-03-31T02:30:00.000001"),
            Instant.parse("2100-01-01T00:00:00Z"),
            OffsetDateTime.parse("2024-06-01T10:00Z"),
            Duration.parse("PT-1000H-0.5S"),
            new UUID(1, 2),
            DayOfWeek.MONDAY,
            null);

    record Common(
            long whole,
            double integral,
            float single,
            double wide,
            BigDecimal exact,
            String words,
            byte[] raw,
            LocalDate day,
            LocalTime clock,
            OffsetDateTime shifted,
            ZonedDateTime zoned,
            Instant moment,
            Duration took,
            int bits,
            Map<String, List<Integer>> document) {}

    record OfPostgres(
            BigDecimal price,
            List<String> texts,
            int[][] grid,
            List<Instant> moments,
            LocalDate day,
            Instant moment,
            OffsetTime clock,
            Duration took,
            String shifted,
            double wide,
            BigDecimal exact,
            byte[] raw,
            String words,
            int bits,
            double integral,
            ZonedDateTime zoned,
            Map<String, Long> document) {}

    private static final ZonedDateTime PARIS = ZonedDateTime.parse("2024-06-01T12:00+02:00[Europe/Paris]");

    private static final List<Common> COMMON = List.of(
            new Common(
                    Long.MIN_VALUE,
                    3.0,
                    0.1f,
                    1.5e308,
                    new BigDecimal("-99999999999999999999.9999999999"),
                    "é'\"😀\\N ",
                    "a\\b".getBytes(StandardCharsets.UTF_8),
                    LocalDate.of(1500, 2, 28),
                    LocalTime.parse("23:59:59.999999"),
                    OffsetDateTime.parse("9999-12-31T16:59:59.999999999-07:00"),
                    PARIS,
                    Instant.parse("2024-03-10T06:00:00.000001Z"),
                    Duration.parse("PT-838H-59M-58.5S"),
                    49,
                    Map.of("a\"", Arrays.asList(1, null))),
            new Common(Long.MAX_VALUE, 0, 0, 0, null, "", null, null, null, null, null, null, null, 48, null));

    private WrittenValues() {}

    static Table<?> of(Kind kind) {
        return switch (kind) {
            case MARIADB -> new Table<>("""
                    whole bigint, integral int, single float, wide double, exact decimal(30, 10), words varchar(7),
                    raw blob, day date, clock time(6), shifted datetime(6), zoned datetime, moment timestamp(6) NULL,
                    took time(1), bits bit(8), document json""", Common.class, COMMON, """
                    -9223372036854775808|3|0.1|1.5e308|-99999999999999999999.9999999999|é'"😀\\N |a\\b|1500-02-28|\
                    23:59:59.999999|9999-12-31 23:59:59.999999|2024-06-01 10:00:00|2024-03-10 06:00:00.000001|\
                    -838:59:58.5|1|{"a\\"":[1,null]}
                    9223372036854775807|0|0|0|NULL||NULL|NULL|NULL|NULL|NULL|NULL|NULL|0|NULL
                    """);
            case SQLITE -> new Table<>("""
                    whole integer, integral int, single real, wide double, exact text, words string, raw blob, day date,
                    clock time, shifted datetime, zoned datetime, moment timestamp, took text, bits, document json""", Common.class, COMMON, """
                    -9223372036854775808|3|0.1|1.5e+308|-99999999999999999999.9999999999|é'"😀\\N |a\\b|1500-02-28|\
                    23:59:59.999999|9999-12-31 16:59:59.999999999-07:00|2024-06-01 12:00:00+02:00|\
                    2024-03-10 06:00:00.000001|PT-838H-59M-58.5S|49|{"a\\"":[1,null]}
                    9223372036854775807|0|0.0|0.0|NULL||NULL|NULL|NULL|NULL|NULL|NULL|NULL|48|NULL
                    """);
            default -> postgres();
        };
    }

    private static Table<OfPostgres> postgres() {
        return new Table<>(
                """
                price money, texts varchar(9)[], grid int[], moments timestamp[], day date, moment timestamptz,
                clock timetz, took interval, shifted timestamp, wide float8, exact numeric, raw bytea, words text,
                bits bit(8), integral bigint, zoned timestamptz, document jsonb""",
                OfPostgres.class,
                List.of(
                        new OfPostgres(
                                new BigDecimal("-92233720368547758.08"),
                                Arrays.asList("a,\"b\\", null, "NULL", ""),
                                new int[][] {{1, 2}, {3, 4}},
                                List.of(Instant.parse("2024-12-31T23:59:59.9999999Z")),
                                LocalDate.of(-4712, 1, 1),
                                Instant.parse("+294276-12-31T23:59:59.999999Z"),
                                OffsetTime.parse("23:59:59.999999+05:45"),
                                Duration.parse("PT-2000000H-0.000001S"),
                                "2024-06-01T12:00:00+02:00",
                                Double.MIN_VALUE,
                                new BigDecimal("1.500E-20"),
                                new byte[] {0, -1},
                                "é'😀\t\\N\n\\.",
                                5,
                                3.0,
                                PARIS,
                                Map.of("?", Long.MAX_VALUE)),
                        new OfPostgres(
                                new BigDecimal("1234.5"),
                                List.of(),
                                null,
                                null,
                                LocalDate.MAX,
                                Instant.MIN,
                                null,
                                Duration.ZERO,
                                null,
                                Double.NaN,
                                null,
                                new byte[0],
                                "",
                                255,
                                0x1p62,
                                null,
                                null)),
                """
                -$92,233,720,368,547,758.08|{"a,\\"b\\\\",NULL,"NULL",""}|{{1,2},{3,4}}|{"2024-12-31 23:59:59.999999"}|\
                4713-01-01 BC|294276-12-31 23:59:59.999999+00|23:59:59.999999+05:45|-2000000:00:00.000001|\
                2024-06-01 10:00:00|5e-324|0.00000000000000000001500|\\x00ff|é'😀|\\N
                \\.|00000101|3|2024-06-01 10:00:00+00|{"?": 9223372036854775807}
                $1,234.50|{}|NULL|NULL|infinity|-infinity|NULL|00:00:00|NULL|NaN|NULL|\\x||11111111|4611686018427387904|\
                NULL|NULL
                """);
    }

    record Exact(BigDecimal v) {}

    record Wide(double v) {}

    record Whole(long v) {}

    record Words(String v) {}

    record Moment(Instant v) {}

    record Took(Duration v) {}

    record Several(List<BigDecimal> v) {}

    static List<Unfit> unfit(Kind kind) {
        Exact thousandth = new Exact(new BigDecimal("1.005"));
        Moment fraction = new Moment(Instant.parse("2024-01-01T00:00:00.5Z"));
        return switch (kind) {
            case MARIADB ->
                List.of(
                        new Unfit("decimal(10, 2)", thousandth),
                        new Unfit("double(10, 2)", new Wide(1.005)),
                        new Unfit("int", new Words("3.5")),
                        new Unfit("tinyint", new Whole(128)),
                        new Unfit("double", new Wide(Double.NaN)),
                        new Unfit("datetime", fraction),
                        new Unfit("timestamp NULL", new Moment(Instant.parse("1960-01-01T00:00:00Z"))),
                        new Unfit("time", new Took(Duration.ofHours(839))),
                        new Unfit("year", new Whole(24)),
                        new Unfit("enum('a', 'b')", new Words("1")),
                        new Unfit("text CHARACTER SET latin1", new Words("😀")),
                        new Unfit("binary(4)", new Words("ab")));
            case SQLITE ->
                List.of(
                        new Unfit("integer", new Words("many")),
                        new Unfit("integer", new Wide(3.5)),
                        new Unfit("real", new Wide(Double.NaN)),
                        new Unfit("real", new Whole(Long.MAX_VALUE)),
                        new Unfit("decimal(30, 2)", new Exact(new BigDecimal("12345678901234567.89"))),
                        new Unfit("string", new Words("007")));
            default ->
                List.of(
                        new Unfit("numeric(10, 2)", thousandth),
                        new Unfit("numeric(10, 2)[]", new Several(List.of(thousandth.v()))),
                        new Unfit("money", thousandth),
                        new Unfit("bigint", new Wide(3.5)),
                        new Unfit("smallint", new Whole(40_000)),
                        new Unfit("real", new Wide(0.123456789012)),
                        new Unfit("float8", new Whole((1L << 53) + 1)),
                        new Unfit("timestamp(0)", fraction),
                        new Unfit("date", fraction),
                        new Unfit("timestamp", new Words("1 June 2024 12:00 CEST")),
                        new Unfit("interval hour", new Took(Duration.ofMinutes(90))),
                        new Unfit("varchar(2)", new Words("NL ")),
                        new Unfit("text", new Words("a\0")),
                        new Unfit("text", new Words("\ud800")));
        };
    }
}
