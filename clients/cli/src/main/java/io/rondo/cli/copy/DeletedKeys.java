package io.rondo.cli.copy;

import io.rondo.api.io.RecordReader;
import io.rondo.api.io.Source;
import io.rondo.api.io.Split;
import io.rondo.formats.table.Row;
import io.rondo.formats.table.Table;
import io.rondo.formats.table.Tables;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.UUID;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;

/** Finds out whether a copy keeps rows that its source has deleted. It holds eight bytes for each row of the source. */
final class DeletedKeys {
    private static final long SPLIT_BYTES = 1L << 30;

    private DeletedKeys() {}

    static boolean existIn(Tables target, String copy, Tables source, Table table) throws Exception {
        Table keys = table.withSchema(table.schema().select(table.key()));
        LongStream.Builder all = LongStream.builder();
        allMatch(source.read(keys), digest -> {
            all.add(digest);
            return true;
        });
        long[] living = all.build().sorted().toArray();
        return !allMatch(target.read(keys.withName(copy)), digest -> Arrays.binarySearch(living, digest) >= 0);
    }

    private static <S extends Split> boolean allMatch(Source<Long, Row, S> keys, LongPredicate test) throws Exception {
        for (S split : keys.splits(SPLIT_BYTES)) {
            try (RecordReader<Long, Row> reader = keys.open(split)) {
                while (reader.next()) {
                    byte[] key = reader.value().toString().getBytes(StandardCharsets.UTF_8);
                    if (!test.test(UUID.nameUUIDFromBytes(key).getLeastSignificantBits())) {
                        return false;
                    }
                }
            }
        }
        return true;
    }
}
