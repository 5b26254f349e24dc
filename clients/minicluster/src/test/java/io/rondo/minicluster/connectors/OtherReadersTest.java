package io.rondo.minicluster.connectors;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rondo.api.Args;
import io.rondo.api.Output;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Range;
import io.rondo.api.SaveMode;
import io.rondo.api.local.TestJob;
import io.rondo.formats.Avro;
import io.rondo.formats.Csv;
import io.rondo.formats.Json;
import io.rondo.formats.Parquet;
import io.rondo.formats.csv.CsvOptions;
import io.rondo.formats.row.Decimal;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.minicluster.MiniCluster;
import io.rondo.minicluster.junit.MiniClusterTest;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** pandas, Polars and DuckDB read each kind of output. {@code .ci/readers.sh} installs them. */
@Tag("full")
@MiniClusterTest(shared = true)
class OtherReadersTest {
    private static final String PYTHON = System.getenv().getOrDefault("RONDO_READERS_PYTHON", "python3");

    /** Prints a line for each reading that does not give the rows that were written. */
    private static final String READERS = """
import duckdb, glob, math, os, pandas, polars
ROWS = [(0, 'Köln, "alt"', 0.5), (1, None, None), (2, 'Köln, "alt"', 2.5), (3, None, None)]
def cell(value):
    return None if value is None or (isinstance(value, float) and math.isnan(value)) else value
for path in sorted(glob.glob('*')):
    format = path.split('.')[1]
    one = os.path.isfile(path)
    pattern = path if one else path + '/**/part-*'
    parts = glob.glob(pattern, recursive=True)
    readers = {
        'pandas': lambda: (pandas.read_parquet(path) if format == 'parquet' else pandas.concat(
            pandas.read_csv(part) if format == 'csv' else pandas.read_json(part, lines=True) for part in parts)).to_dict('records'),
        'Polars': lambda: getattr(polars, 'scan_' + format.replace('json', 'ndjson'))(path).collect().to_dicts(),
        'DuckDB': lambda: duckdb.sql(f"from read_{format}('{pattern}')").pl().to_dicts()}
    if format == 'avro':  # the other two need a further package for it
        readers = {'Polars': lambda: polars.concat(polars.read_avro(part) for part in parts).to_dicts()}
    for name, read in readers.items():
        try:
            rows = sorted((row['id'], cell(row['town']), cell(row['share'])) for row in read())
        except Exception as failure:
            rows = failure
        if rows != sorted(ROWS * (2 if path.startswith('added') else 1), key=lambda row: row[0]):
            print(name, path, rows)
print(len(glob.glob('*')), 'outputs')
""";

    @TempDir
    Path directory;

    record Sale(long id, String town, Double share) {}

    /** Takes the directory, and whether to write only what is added to. */
    static final class Outputs implements Program {
        @Override
        public void define(Plan plan, Args args) {
            var sales = plan.read(Range.of(4, 2))
                    .mapWithKey((id, nothing) ->
                            id % 2 == 0 ? new Sale(id, "Köln, \"alt\"", id + 0.5) : new Sale(id, null, null));
            String in = args.get(0) + "/";
            for (String format : List.of("csv", "json", "parquet")) {
                sales.write(rows(in + "added." + format).mode(SaveMode.APPEND));
                if (args.size() == 1) {
                    sales.write(rows(in + "plain." + format))
                            .write(rows(in + "one." + format).asFile())
                            .write(rows(in + "gzip." + format).compressed("gzip"))
                            .write(rows(in + "partitioned." + format), "half", sale -> sale.id() / 2);
                }
            }
            if (args.size() == 1) {
                sales.write(Avro.rows(in + "plain.avro"))
                        .write(Avro.rows(in + "one.avro").asFile());
                sales.write(Csv.rows(in + "sheet.csv", CsvOptions.DEFAULT.forSpreadsheets()));
                sales.map(sale -> new Sale(sale.id(), sale.town(), sale.share() == null ? Double.NaN : sale.share()))
                        .write(Parquet.rows(in + "nan.parquet"))
                        .write(Json.rows(in + "nan.json", Json.NonFinite.NULL));
            }
        }

        private static Output<Object, Record> rows(String path) {
            return path.endsWith("csv") ? Csv.rows(path) : path.endsWith("json") ? Json.rows(path) : Parquet.rows(path);
        }
    }

    private String python(String script) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(PYTHON, "-X", "utf8", "-")
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        try (OutputStream in = process.getOutputStream()) {
            in.write(script.getBytes(StandardCharsets.UTF_8));
        }
        String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor();
        return printed;
    }

    private boolean hasReaders() throws InterruptedException {
        try {
            return python("import duckdb, pandas, polars, pyarrow").isEmpty();
        } catch (IOException noPython) {
            return false;
        }
    }

    @Test
    void aScriptCanAskForTheListInSuccess(MiniCluster cluster) throws Exception {
        Path success = directory.resolve("added.csv/_SUCCESS");
        cluster.run(Outputs.class, 1, directory.toString(), "again");
        assertEquals("", Files.readString(success));

        cluster.run(TestJob.of(Outputs.class, directory.toString(), "again").setting("rondo.success-list", "true"));
        String list = Files.readString(success);
        assertTrue(list.contains(".csv\", \"length\"") && list.contains("\"counters\""), list);
    }

    record Price(@Decimal(precision = 65, scale = 30) BigDecimal amount) {}

    static final class WideDecimals implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.createDataset(List.of("19.99", "-0.5", "0", "1200"), String.class)
                    .map(amount -> new Price(new BigDecimal(amount)))
                    .write(Parquet.rows(args.get(0)));
        }
    }

    @Test
    void duckDbReadsADecimalOfMoreThan38Digits(MiniCluster cluster) throws Exception {
        assumeTrue(
                System.getenv("RONDO_NEEDS_READERS") != null || hasReaders(), "Python lacks pandas, Polars or DuckDB");
        cluster.run(WideDecimals.class, 1, directory.resolve("prices").toString());
        assertEquals("[-0.5, 0.0, 19.99, 1200.0]\n", python("""
                import duckdb
                print(sorted(round(row[0], 2) for row in duckdb.sql("from 'prices/*.parquet'").fetchall()))
                """));
    }

    @Test
    @Tag("smoke")
    void eachReaderGetsTheRows(MiniCluster cluster) throws Exception {
        assumeTrue(
                System.getenv("RONDO_NEEDS_READERS") != null || hasReaders(), "Python lacks pandas, Polars or DuckDB");
        assertEquals(
                JobState.SUCCEEDED,
                cluster.run(Outputs.class, 1, directory.toString()).state());
        assertEquals(
                JobState.SUCCEEDED,
                cluster.run(Outputs.class, 1, directory.toString(), "again").state());
        assertEquals("20 outputs\n", python(READERS));
    }
}
