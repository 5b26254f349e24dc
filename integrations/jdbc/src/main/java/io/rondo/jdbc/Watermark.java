package io.rondo.jdbc;

import io.rondo.api.IllegalPlan;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The position in a table: all rows below a value of the rising column have been read, and some that have it.
 *
 * @param value as in a {@link Clause}
 * @param seen the hashes of the rows with that value that have been read; empty if all count as read
 * @param passed how many rows there were that later runs no longer look at
 */
record Watermark(String value, Optional<List<Long>> seen, long passed) {
    /** The text for a table of which nothing has been read. */
    static final String NONE = "none";

    private static final String ALL = "all";
    private static final Pattern TEXT =
            Pattern.compile("(?s)up to (\\w+:.*); passed=(\\d{1,18}); seen=(all|[0-9a-f,]*)");

    static Watermark parse(String text) {
        Matcher parts = TEXT.matcher(text);
        if (!parts.matches()) {
            throw new IllegalPlan("The stored position is not that of a table. Name another path for it, or reset it.");
        }
        return new Watermark(
                parts.group(1),
                Optional.of(parts.group(3))
                        .filter(hashes -> !hashes.equals(ALL))
                        .map(hashes -> Stream.of(hashes.split(","))
                                .filter(hash -> !hash.isEmpty())
                                .map(HexFormat::fromHexDigitsToLong)
                                .toList()),
                Long.parseLong(parts.group(2)));
    }

    String text() {
        return "up to " + value + "; passed=" + passed + "; seen="
                + seen.map(hashes -> hashes.stream()
                                .map(hash -> HexFormat.of().toHexDigits(hash.longValue()))
                                .collect(Collectors.joining(",")))
                        .orElse(ALL);
    }

    /** The rows that later runs no longer look at. */
    Clause behind(Key key) {
        return key.compared(seen.isPresent() ? "<" : "<=", List.of(value));
    }

    /** The rows that may be new. */
    Clause ahead(Key key) {
        return key.compared(seen.isPresent() ? ">=" : ">", List.of(value));
    }
}
