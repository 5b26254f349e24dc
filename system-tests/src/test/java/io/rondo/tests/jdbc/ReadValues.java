package io.rondo.tests.jdbc;

import io.rondo.tests.jdbc.Databases.Kind;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/** For each database, extreme values of its types: what its own client prints, and what a component gets. */
final class ReadValues {
    /** What is expected of a value that would change. */
    static final String REFUSED = "refused";

    record Text(String v) {}

    record Flag(Boolean v) {}

    record Int(Integer v) {}

    record Whole(Long v) {}

    record Huge(BigInteger v) {}

    record Exact(BigDecimal v) {}

    record Single(Float v) {}

    record Real(Double v) {}

    @SuppressWarnings("ArrayRecordComponent")
    record Bytes(byte[] v) {}

    record Day(LocalDate v) {}

    record Clock(LocalTime v) {}

    record ZonedClock(OffsetTime v) {}

    record Local(LocalDateTime v) {}

    record Moment(Instant v) {}

    record Offset(OffsetDateTime v) {}

    record Span(Duration v) {}

    record Months(Period v) {}

    record Token(UUID v) {}

    record Ints(List<Integer> v) {}

    record IntSet(Set<Integer> v) {}

    record Texts(List<String> v) {}

    record Matrix(List<List<BigDecimal>> v) {}

    record Moments(List<Instant> v) {}

    record Amounts(List<BigDecimal> v) {}

    record Document(Map<String, List<BigDecimal>> v) {}

    record Nested(Exact v) {}

    /**
     * @param literal the SQL that stores the value
     * @param read the component's value as text, with bytes in hexadecimal
     */
    record Value(String type, String literal, String printed, Class<? extends Record> component, String read) {}

    /** A literal of {@code =} is the printed text in quotes, and a result of {@code =} is that text. */
    private static final Map<Kind, String> TABLES = Map.of(Kind.POSTGRES, """
            bigint | = | -9223372036854775808 | Whole | =
            bigint | = | 9007199254740993 | Real | refused
            bigint | = | 2147483648 | Int | refused
            numeric | = | 123456789012345678901234567890.123456789012345678900 | Exact | =
            numeric(10,3) | = | 1.000 | Exact | =
            numeric | = | 0.00000000000000000000000000000000000000001 | Text | =
            numeric | = | 3.0 | Whole | 3
            numeric | = | 3.5 | Whole | refused
            numeric | = | NaN | Exact | refused
            numeric | = | -Infinity | Real | =
            real | = | 3.4028235e+38 | Single | 3.4028235E38
            float8 | = | 5e-324 | Real | 4.9E-324
            float8 | = | 0.30000000000000004 | Real | =
            money | = | -$92,233,720,368,547,758.08 | Exact | -92233720368547758.08
            money[] | = | {"$1,234.50"} | Amounts | [1234.50]
            bool | = | t | Flag | true
            bool | = | f | Text | false
            bit(8) | = | 00000101 | Text | =
            bit(8) | = | 00000101 | Int | 5
            bit(1) | = | 1 | Flag | true
            bit(1) | = | 1 | Int | 1
            varbit | = | 1000000011111111 | Bytes | 80ff
            bytea | = | \\x00ff | Bytes | 00ff
            bytea | = | \\x00ff | Text | refused
            text | 'é''😀\\' | é'😀\\ | Text | =
            uuid | = | ffffffff-0000-0000-0000-000000000001 | Token | =
            date | = | 4713-01-01 BC | Day | -4712-01-01
            date | = | 5874897-12-31 | Day | +5874897-12-31
            date | = | 1582-10-10 | Day | =
            date | = | infinity | Day | +999999999-12-31
            date | = | -infinity | Text | =
            time | = | 23:59:59.999999 | Clock | =
            time | = | 24:00:00 | Clock | refused
            time | = | 24:00:00 | Span | PT24H
            timetz | = | 01:02:03-15:59 | ZonedClock | =
            timestamp | = | 2024-03-10 02:30:00 | Local | 2024-03-10T02:30
            timestamp | = | 2024-03-10 02:30:00 | Text | 2024-03-10T02:30:00
            timestamp | = | 2024-03-10 02:30:00 | Day | refused
            timestamp | = | 294276-12-31 23:59:59.999999 | Local | +294276-12-31T23:59:59.999999
            timestamptz | '2024-11-03 01:30-05' | 2024-11-03 06:30:00+00 | Moment | 2024-11-03T06:30:00Z
            timestamptz | = | 0044-03-15 12:00:00+00 BC | Offset | -0043-03-15T12:00Z
            timestamptz | = | infinity | Moment | +1000000000-12-31T23:59:59.999999999Z
            interval | = | -1 days +02:03:04.000005 | Span | PT-21H-56M-55.999995S
            interval | = | -2562047788:00:54.775807 | Span | PT-2562047788H-54.775807S
            interval | = | 00:00:00 | Span | PT0S
            interval | = | 1 mon | Span | refused
            interval | = | -1 years -2 mons +3 days | Months | P-1Y-2M3D
            interval | = | 1 day 00:00:01 | Months | refused
            interval | = | 1 mon 00:00:01 | Text | =
            int[] | = | {1,NULL,-2147483648} | Ints | [1, null, -2147483648]
            int[] | = | {} | Ints | []
            int[] | = | {1,1} | IntSet | refused
            int[] | = | [0:1]={1,2} | Ints | refused
            int[] | = | {{1},{2}} | Ints | refused
            text[] | = | {"a,b","NULL",NULL,"","\\"\\\\{}"} | Texts | [a,b, NULL, null, , "\\{}]
            numeric[] | = | {{1.000,2},{3,4}} | Matrix | [[1.000, 2], [3, 4]]
            timestamptz[] | = | {"2024-01-01 00:00:00+00"} | Moments | [2024-01-01T00:00:00Z]
            json | = | {"a" :  [1.10], "a": 1e400} | Text | =
            jsonb | = | {"a": [1.10, 12345678901234567890.5]} | Document | {a=[1.10, 12345678901234567890.5]}
            jsonb | = | {"v": 0.10} | Nested | Exact[v=0.10]
            jsonb | = | [1.5] | Ints | refused
            tstzrange | = | ["2024-01-01 00:00:00+00",) | Text | =
            """, Kind.MARIADB, """
            bigint unsigned | = | 18446744073709551615 | Huge | =
            bigint unsigned | = | 18446744073709551615 | Whole | refused
            int unsigned | = | 4294967295 | Whole | =
            int unsigned | = | 4294967295 | Int | refused
            tinyint(1) | = | 5 | Int | =
            tinyint(1) | = | -128 | Text | =
            tinyint(1) | = | 5 | Flag | refused
            tinyint(1) | = | 1 | Flag | true
            bit(8) | 49 | 1 | Int | 49
            bit(8) | 49 | 1 | Text | 00110001
            bit(16) | 16706 | AB | Bytes | 4142
            decimal(65,30) | = | -99999999999999999999999999999999999.000000000000000000000000000010 | Exact | =
            decimal(6,3) | = | 1.000 | Exact | =
            float | 16777215 | 16777200 | Single | 1.6777215E7
            float | = | 0.1 | Text | =
            double | = | 1.7976931348623157e308 | Real | 1.7976931348623157E308
            year | = | 2155 | Int | =
            year | = | 0000 | Int | 0
            date | = | 1582-10-10 | Day | =
            date | = | 0000-00-00 | Day | refused
            date | = | 2024-00-00 | Text | =
            datetime | = | 0000-00-00 00:00:00 | Local | refused
            datetime | = | 0000-00-00 00:00:00 | Text | =
            datetime | = | 2024-03-10 02:30:00 | Local | 2024-03-10T02:30
            datetime(6) | = | 9999-12-31 23:59:59.999999 | Local | 9999-12-31T23:59:59.999999
            datetime(3) | = | 2024-01-01 00:00:00.050 | Text | =
            timestamp(6) null | = | 2038-01-19 03:14:07.999999 | Moment | 2038-01-19T03:14:07.999999Z
            timestamp null | = | 1970-01-01 00:00:01 | Offset | 1970-01-01T00:00:01Z
            time | = | 25:30:00 | Clock | refused
            time | = | 25:30:00 | Text | =
            time(6) | = | -838:59:59.999999 | Span | PT-838H-59M-59.999999S
            time(1) | = | 07:08:09.5 | Clock | 07:08:09.500
            text | 'é''😀' | é'😀 | Text | =
            varbinary(9) | = | AB | Bytes | 4142
            enum('b','a') | = | a | Text | =
            uuid | = | 123e4567-e89b-12d3-a456-426655440000 | Token | =
            json | = | {"a": [1.10]} | Document | {a=[1.10]}
            """, Kind.SQLITE, """
            integer | = | -9223372036854775808 | Whole | =
            integer | = | 1.5 | Whole | refused
            integer | = | many | Whole | refused
            integer | = | many | Text | =
            boolean | = | 5 | Flag | refused
            boolean | = | 1 | Flag | true
            real | = | 0.1 | Real | =
            real | 9e999 | Inf | Real | Infinity
            decimal(10,2) | = | 12.345 | Exact | =
            text | = | 1.000 | Exact | =
            text | = | 123456789012345678901234567890.10 | Exact | =
            text | 'é''😀' | é'😀 | Text | =
            blob | x'4142' | AB | Bytes | 4142
            datetime | = | 2024-03-10 02:30:09 | Local | 2024-03-10T02:30:09
            datetime | = | 2024-03-10 02:30:09 | Day | refused
            date | = | 1582-10-10 | Day | =
            timestamp | = | 2024-05-06 07:08:09.654321 | Text | =
            timestamp | = | 2024-05-06T07:08:09.123456789Z | Moment | =
            timestamp | = | 2024-05-06 07:08:09+05:45 | Offset | 2024-05-06T07:08:09+05:45
            timestamp | = | 1714979289 | Moment | refused
            time | = | 07:08:09.654321 | Clock | =
            json | = | [1, null] | Ints | =
            """);

    private ReadValues() {}

    static List<Value> of(Kind kind) {
        return TABLES.get(kind)
                .lines()
                .map(line -> line.split(" \\| ", -1))
                .map(parts -> new Value(
                        parts[0],
                        parts[1].equals("=") ? "'" + parts[2] + "'" : parts[1],
                        parts[2],
                        Stream.of(ReadValues.class.getDeclaredClasses())
                                .filter(type -> type.getSimpleName().equals(parts[3]))
                                .findFirst()
                                .orElseThrow()
                                .asSubclass(Record.class),
                        parts[4].equals("=") ? parts[2] : parts[4]))
                .toList();
    }
}
