package io.rondo.jdbc.read;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.IntBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The position in a table: all rows below a value of the rising column have been read, and some that have it.
 *
 * @param value as in a {@link Clause}
 * @param seen the hashes of the rows with that value that have been read; empty if all count as read
 * @param passed how many rows there were that later runs no longer look at
 * @param hashed the columns of the hashes; none in a position of release 0.3.0
 * @param census of the passed rows; empty in such a position
 * @param versions of the rows that are seen; none in such a position
 * @param place tells the table's schema and catalog; empty before release 0.8.0, and for a value that a user has set
 */
public record Watermark(
        String value,
        Optional<List<Long>> seen,
        long passed,
        List<String> hashed,
        Optional<Census> census,
        Versions versions,
        String place) {
    /** The text for a table of which nothing has been read. */
    public static final String NONE = "none";

    private static final String ALL = "all";
    private static final Pattern TEXT = Pattern.compile("(?s)up to (\\w+:.*); passed=(\\d{1,18}); seen=(all|[0-9a-f,]*)"
            + "(?:; hashed=([^;]+); watched=([^;]+); spans=([^;]*); newest=([^;]*); crowd=([^;]*)"
            + "; keys=([0-9a-f,]*); versions=([0-9a-f,]*)(?:; values=([^;]*); place=([^;]*))?)?");

    /** Empty for any text but {@link #text}. */
    public static Optional<Watermark> parse(String text) {
        Matcher parts = TEXT.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        boolean hasCensus = parts.group(4) != null;
        return Optional.of(new Watermark(
                parts.group(1),
                Optional.of(parts.group(3))
                        .filter(hashes -> !hashes.equals(ALL))
                        .map(Watermark::hashes),
                Long.parseLong(parts.group(2)),
                hasCensus ? items(parts.group(4), Watermark::decoded) : List.of(),
                hasCensus
                        ? Optional.of(new Census(
                                items(parts.group(5), Watermark::decoded),
                                items(parts.group(6), Watermark::span),
                                ints(parts.group(7)),
                                ints(Objects.toString(parts.group(11), "")),
                                ints(parts.group(8))))
                        : Optional.empty(),
                hasCensus ? new Versions(hashes(parts.group(9)), hashes(parts.group(10))) : Versions.NONE,
                decoded(Objects.toString(parts.group(12), ""))));
    }

    public String text() {
        return "up to " + value + "; passed=" + passed + "; seen="
                + seen.map(Watermark::hex).orElse(ALL)
                + census.map(rows -> "; hashed=" + list(hashed, Watermark::encoded) + "; watched="
                                + list(rows.watched(), Watermark::encoded) + "; spans="
                                + list(rows.spans(), span -> span.rows() + ":" + encoded(span.bound())) + "; newest="
                                + base64(rows.newest()) + "; crowd=" + base64(rows.crowd()) + "; keys="
                                + hex(versions.keys()) + "; versions=" + hex(versions.rows()) + "; values="
                                + base64(rows.values()) + "; place=" + encoded(place))
                        .orElse("");
    }

    private static <T> List<T> items(String list, Function<String, T> item) {
        return list.isEmpty() ? List.of() : Stream.of(list.split(",")).map(item).toList();
    }

    private static <T> String list(List<T> items, Function<T, String> text) {
        return items.stream().map(text).collect(Collectors.joining(","));
    }

    private static List<Long> hashes(String hex) {
        return items(hex, HexFormat::fromHexDigitsToLong);
    }

    private static String hex(List<Long> hashes) {
        return list(hashes, hash -> HexFormat.of().toHexDigits(hash.longValue()));
    }

    private static Census.Span span(String text) {
        String[] parts = text.split(":", 2);
        return new Census.Span(decoded(parts[1]), Long.parseLong(parts[0]));
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    private static String decoded(String word) {
        return URLDecoder.decode(word, StandardCharsets.UTF_8);
    }

    private static List<Integer> ints(String base64) {
        IntBuffer numbers = ByteBuffer.wrap(Base64.getDecoder().decode(base64)).asIntBuffer();
        return IntStream.range(0, numbers.limit()).mapToObj(numbers::get).toList();
    }

    private static String base64(List<Integer> numbers) {
        byte[] bytes = new byte[numbers.size() * Integer.BYTES];
        numbers.forEach(ByteBuffer.wrap(bytes)::putInt);
        return Base64.getEncoder().encodeToString(bytes);
    }

    public Watermark withSeen(Optional<List<Long>> hashes) {
        return new Watermark(value, hashes, passed, hashed, census, versions, place);
    }

    public Clause at(Key key) {
        return key.compared("=", List.of(value));
    }

    /** The rows that later runs no longer look at. */
    public Clause behind(Key key) {
        return key.compared(seen.isPresent() ? "<" : "<=", List.of(value));
    }

    /** The rows that may be new. */
    public Clause ahead(Key key) {
        return key.compared(seen.isPresent() ? ">=" : ">", List.of(value));
    }
}
