package io.rondo.benchmarks;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes the tables of TPC-H, which are kept for later runs. Rondo generates the rows and DuckDB writes the files, so that
 * Rondo does not read a layout of its own choice. Each method returns a directory.
 */
final class TpchInputs {
    private static final String PARQUET = "FORMAT parquet";

    private final Path directory;
    private final SystemCommands systems;

    TpchInputs(Path directory, SystemCommands systems) {
        this.directory = directory;
        this.systems = systems;
    }

    static String text(double scale) {
        return BigDecimal.valueOf(scale)
                .round(MathContext.DECIMAL32)
                .stripTrailingZeros()
                .toPlainString();
    }

    /** All tables as NAME.parquet, with money as doubles. */
    Path parquet(double scale) throws IOException, InterruptedException {
        Path tables = directory.resolve("tpch-" + text(scale));
        List<String> missing = TpchQuery.TABLES.stream()
                .filter(table -> !Files.exists(tables.resolve(table + ".parquet")))
                .toList();
        if (!missing.isEmpty()) {
            Path generated = generate(scale);
            for (String table : missing) {
                copy("FROM " + SqlEngines.parquetParts(generated.resolve(table)), tables, table + ".parquet", PARQUET);
            }
            RowRunner.remove(generated);
        }
        return tables;
    }

    /** lineitem.parquet with decimals in place of doubles. */
    Path decimals(double scale) throws IOException, InterruptedException {
        Path tables = directory.resolve("tpch-" + text(scale) + "-decimals");
        if (!Files.exists(tables.resolve("lineitem.parquet"))) {
            String casts = Stream.of("l_quantity", "l_extendedprice", "l_discount", "l_tax")
                    .map(column -> column + "::DECIMAL(15, 2) AS " + column)
                    .collect(Collectors.joining(", "));
            String doubles = SqlEngines.literal(parquet(scale).resolve("lineitem.parquet"));
            copy("SELECT * REPLACE (" + casts + ") FROM " + doubles, tables, "lineitem.parquet", PARQUET);
        }
        return tables;
    }

    /** lineitem.tbl, with a header and | between the columns. */
    Path csv(double scale) throws IOException, InterruptedException {
        Path tables = directory.resolve("tpch-" + text(scale) + "-csv");
        if (!Files.exists(tables.resolve("lineitem.tbl"))) {
            Path generated = generate(scale);
            String items = SqlEngines.parquetParts(generated.resolve("lineitem"));
            copy(
                    "SELECT * REPLACE (l_quantity::INTEGER AS l_quantity) FROM " + items,
                    tables,
                    "lineitem.tbl",
                    "FORMAT csv, DELIMITER '|'");
            RowRunner.remove(generated);
        }
        return tables;
    }

    /** The same with one more row after every 99, which is bad. Without these rows, a query has the same answer. */
    Path csvWithBadRows(double scale) throws IOException, InterruptedException {
        Path tables = directory.resolve("tpch-" + text(scale) + "-csv-bad");
        Path file = tables.resolve("lineitem.tbl");
        if (!Files.exists(file)) {
            Path clean = csv(scale).resolve("lineitem.tbl");
            System.err.println("making " + file);
            Path begun = Files.createDirectories(tables).resolve(".begun");
            try (BufferedReader in = Files.newBufferedReader(clean);
                    Writer out = Files.newBufferedWriter(begun)) {
                out.append(in.readLine()).append('\n');
                long rows = 0;
                for (String row; (row = in.readLine()) != null; ) {
                    out.append(row).append('\n');
                    if (++rows % 99 == 0) {
                        out.append(spoiled(row, rows / 99)).append('\n');
                    }
                }
            }
            Files.move(begun, file, StandardCopyOption.ATOMIC_MOVE);
        }
        return tables;
    }

    /** In turn: a word for the price, a day of shipping that does not exist, and a row that is cut short. */
    private static String spoiled(String row, long turn) {
        List<String> fields = new ArrayList<>(List.of(row.split("\\|")));
        switch ((int) (turn % 3)) {
            case 0 -> fields.set(5, "twelve");
            case 1 -> fields.set(10, fields.get(10).substring(0, "1995".length()) + "-02-30");
            default -> fields.subList(12, fields.size()).clear();
        }
        return String.join("|", fields);
    }

    private Path generate(double scale) throws IOException, InterruptedException {
        PeerProgram.DUCKDB.require("writes its input");
        System.err.println("generating TPC-H at scale " + text(scale));
        Contender generator = systems.rondo("tpch", "tpch", List.of("generate", text(scale)));
        RowRunner.remove(generator.output());
        MeasuredProcess.run(generator.command(), directory, directory.resolve("log-tpch"));
        return generator.output();
    }

    private void copy(String query, Path tables, String name, String options) throws IOException, InterruptedException {
        PeerProgram.DUCKDB.require("writes its input");
        System.err.println("making " + tables.resolve(name));
        Path begun = Files.createDirectories(tables).resolve(".begun");
        MeasuredProcess.run(
                SqlEngines.duckDb(SqlEngines.copy(query, begun, options)), directory, directory.resolve("log-tpch"));
        Files.move(begun, tables.resolve(name), StandardCopyOption.ATOMIC_MOVE);
    }
}
