package io.rondo.cli.copy;

import io.rondo.api.Emitter;
import io.rondo.api.Mapper;
import io.rondo.base.text.Excerpt;
import io.rondo.formats.row.RowType;
import io.rondo.formats.row.StoredValues;
import io.rondo.formats.shape.Shape;
import io.rondo.formats.table.Row;
import io.rondo.formats.table.Shapes;
import io.rondo.formats.table.Table;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Turns each row of one side of a comparison into digests of its key and of its values, so that little is shuffled. */
final class RowDigests implements Mapper<Long, Row, RowDigests.Key, RowDigests.Balance> {
    private static final int SHOWN_CHARS = 80;

    /**
     * A row's primary key, or all its values if its table has none.
     *
     * @param shown the beginning of the key, for the user
     * @param digest tells long keys with the same beginning apart
     */
    record Key(int table, String shown, long digest) {}

    /**
     * The rows that have one key.
     *
     * @param digests the sum of the digests of the source's rows, less those of the copy's
     */
    record Balance(long inSource, long inCopy, long digests) {
        Balance plus(Balance other) {
            return new Balance(inSource + other.inSource, inCopy + other.inCopy, digests + other.digests);
        }
    }

    private final int table;
    private final boolean ofSource;
    private final List<String> columns;

    /** The places of the key's columns among {@link #columns}. */
    private final List<Integer> key;

    private final CanonicalValues values = new CanonicalValues();
    private final MessageDigest sha256;
    private final List<RowType.Field> fields;

    /** By column: what is done to a value before it is spelt. */
    private final List<UnaryOperator<Object>> meanings = new ArrayList<>();

    RowDigests(CopyArguments given, int table, TablePair pair, boolean ofSource) {
        Map<String, String> names = pair.columns();
        this.table = table;
        this.ofSource = ofSource;
        this.columns = List.copyOf(ofSource ? names.keySet() : names.values());
        this.key = pair.key().stream().map(List.copyOf(names.keySet())::indexOf).toList();
        Map<String, Shape> inSource = typesOf(pair.source());
        Map<String, Shape> inCopy = typesOf(pair.copy().orElse(pair.source()));
        List<Shape.Member> common = new ArrayList<>();
        names.forEach((name, ofCopy) ->
                common.add(new Shape.Member(name, CanonicalValues.commonType(inSource.get(name), inCopy.get(ofCopy)))));
        names.forEach((name, ofCopy) ->
                meanings.add(values.meaning(given, inSource.get(name), inCopy.get(ofCopy), ofSource)));
        this.fields = common.isEmpty()
                ? List.of()
                : RowType.of(Shapes.schemaOf(common).rowClass()).fields();
        try {
            this.sha256 = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Every JDK has SHA-256.", e);
        }
    }

    private static Map<String, Shape> typesOf(Table table) {
        return Shapes.structOf(table.schema()).members().stream()
                .collect(Collectors.toMap(Shape.Member::name, Shape.Member::shape));
    }

    @Override
    public void map(Long position, Row row, Emitter<Key, Balance> out) {
        List<String> spelt = new ArrayList<>(columns.size());
        for (int i = 0; i < columns.size(); i++) {
            Object value = row.get(columns.get(i));
            spelt.add(values.spell(
                    value == null ? null : meanings.get(i).apply(value),
                    fields.get(i).type()));
        }
        String whole = String.join(", ", spelt);
        String id = key.isEmpty() ? whole : key.stream().map(spelt::get).collect(Collectors.joining(", "));
        String shown = Excerpt.shortened(id, SHOWN_CHARS);
        long digest = key.isEmpty() ? 0 : digest(whole);
        out.emit(
                new Key(table, shown, shown.equals(id) ? 0 : digest(id)),
                ofSource ? new Balance(1, 0, digest) : new Balance(0, 1, -digest));
    }

    private long digest(String text) {
        return ByteBuffer.wrap(sha256.digest(StoredValues.bytes(text))).getLong();
    }
}
