package io.rondo.iceberg.write;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.rondo.api.IllegalPlan;
import io.rondo.iceberg.ForeignFiles;
import io.rondo.iceberg.TestCatalog;
import io.rondo.iceberg.catalog.ManifestThreads;
import io.rondo.iceberg.catalog.OpenCatalog;
import io.rondo.iceberg.read.LiveFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Table;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.types.Types.NestedField;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeySearchTest {
    private static final Schema SCHEMA = new Schema(NestedField.optional(1, "name", Types.StringType.get()));
    private static final Upsert.Columns KEY = new Upsert.Columns(List.of(1), Upsert.NONE);

    record Row(String name) {}

    private static List<Row> rows(int step) {
        return IntStream.range(0, 3000)
                .mapToObj(i -> new Row("x".repeat(200) + i * step))
                .toList();
    }

    private static BitSet thirds() {
        BitSet bits = new BitSet();
        IntStream.range(0, 1000).forEach(i -> bits.set(3 * i));
        return bits;
    }

    @Test
    @Tag("full")
    void keysThatDoNotFitAreSearchedInSharesAndKnownFilesAreNotReadAgain(@TempDir Path directory) throws Exception {
        try (OpenCatalog catalog = TestCatalog.sqlite(directory).open();
                ManifestThreads threads = new ManifestThreads()) {
            Table table = catalog.catalog().createTable(TableIdentifier.of("db", "t"), SCHEMA);
            ForeignFiles files = new ForeignFiles(table);
            files.append(rows(1));
            Publication job =
                    new Publication(Mode.UPSERT, List.of(files.data(rows(3)).build()), List.of());
            KeySearch search = new KeySearch(table, job, KEY, List.of(), threads, 200_000);
            LiveFile first = LiveFile.in(table.newScan(), threads).get(0);
            OldRows found = new OldRows(KEY, Map.of()).updated(search, List.of(first));
            assertEquals(thirds(), found.droppedFrom(first));

            Files.delete(Path.of(first.location().replaceFirst("^file:(//)?", "")));
            files.append(rows(2));
            List<LiveFile> both = LiveFile.in(table.newScan(), threads);
            OldRows updated = found.updated(search, both);
            assertEquals(
                    List.of(thirds(), thirds()),
                    both.stream().map(updated::droppedFrom).toList());
            Publication repeated = new Publication(
                    Mode.UPSERT,
                    List.of(job.files().get(0), files.data(rows(2999)).build()),
                    List.of());
            assertThrows(IllegalPlan.class, new KeySearch(table, repeated, KEY, List.of(), threads, 50_000)::amongOwn);
        }
    }
}
