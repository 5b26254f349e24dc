package io.rondo.examples.tpch;

import io.rondo.api.Args;
import io.rondo.api.Dataset;
import io.rondo.api.IllegalPlan;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.formats.Csv;
import io.rondo.formats.Parquet;
import java.util.ArrayList;
import java.util.List;

/**
 * Generates the tables of TPC-H, answers one of its queries as CSV, or converts the line items from text to Parquet.
 *
 * <pre>
 * tpch generate SCALE DIR [--decimals]
 * tpch QUERY DIR OUTPUT [--format parquet|csv] [--decimals] [--sql-order]
 * tpch convert DIR OUTPUT
 * </pre>
 *
 * A table is DIR/NAME or DIR/NAME.parquet; as CSV it is DIR/NAME.tbl, with a header and | between the columns. Money is
 * doubles, unless {@code --decimals} has it written as decimals, or computed with them in queries 1 and 6. {@code --sql-order} runs the form that joins the tables in the order of its
 * FROM clause, and has its conditions last.
 */
public final class Tpch implements Program {
    private static final String USAGE =
            " Say tpch generate SCALE DIR [--decimals], tpch 1..22 DIR OUTPUT [--format csv] [--decimals] [--sql-order],"
                    + " or tpch convert DIR OUTPUT.";

    @Override
    public void define(Plan plan, Args args) {
        List<String> words = new ArrayList<>(args.words());
        boolean decimals = words.remove("--decimals");
        boolean asInSql = words.remove("--sql-order");
        boolean csv = removeFormat(words).equals("csv");
        for (String word : words) {
            if (word.startsWith("--")) {
                throw new IllegalPlan("The option " + word + " is unknown or repeated." + USAGE);
            }
        }
        if (words.size() != 3) {
            throw new IllegalPlan("tpch takes 3 arguments, not " + words.size() + "." + USAGE);
        }
        String action = words.get(0);
        String output = words.get(2);
        plan.name("tpch-" + action);
        switch (action) {
            case "generate" -> {
                if (csv) {
                    throw new IllegalPlan("The generator writes only Parquet. Leave out --format.");
                }
                new Generator(plan, scale(words.get(1)), output, decimals).writeTables();
            }
            case "convert" -> {
                Tables text = new Tables(plan, words.get(1), true);
                Dataset<Long, ? extends Record> items =
                        decimals ? text.read("lineitem", Decimals.ExactLineItem.class) : text.lineItems();
                items.write(Parquet.rows(output));
            }
            default -> {
                Tables tables = new Tables(plan, words.get(1), csv);
                var answer = decimals
                        ? exactQuery(action, tables)
                        : asInSql ? queryAsInSql(action, tables) : query(action, tables);
                answer.write(Csv.rows(output));
            }
        }
    }

    private static Dataset<?, ? extends Record> query(String number, Tables tables) {
        return switch (number) {
            case "1" -> Query1.of(tables);
            case "2" -> Query2.of(tables);
            case "3" -> Query3.of(tables);
            case "4" -> Query4.of(tables);
            case "5" -> Query5.of(tables);
            case "6" -> Query6.of(tables);
            case "7" -> Query7.of(tables);
            case "8" -> Query8.of(tables);
            case "9" -> Query9.of(tables);
            case "10" -> Query10.of(tables);
            case "11" -> Query11.of(tables);
            case "12" -> Query12.of(tables);
            case "13" -> Query13.of(tables);
            case "14" -> Query14.of(tables);
            case "15" -> Query15.of(tables);
            case "16" -> Query16.of(tables);
            case "17" -> Query17.of(tables);
            case "18" -> Query18.of(tables);
            case "19" -> Query19.of(tables);
            case "20" -> Query20.of(tables);
            case "21" -> Query21.of(tables);
            case "22" -> Query22.of(tables);
            default -> throw new IllegalPlan("There is no query " + number + "." + USAGE);
        };
    }

    /** The others have one table in each FROM clause, or one order only. */
    private static Dataset<?, ? extends Record> queryAsInSql(String number, Tables tables) {
        return switch (number) {
            case "2" -> Query2.asInSql(tables);
            case "3" -> Query3.asInSql(tables);
            case "5" -> Query5.asInSql(tables);
            case "7" -> Query7.asInSql(tables);
            case "8" -> Query8.asInSql(tables);
            case "9" -> Query9.asInSql(tables);
            case "10" -> Query10.asInSql(tables);
            case "11" -> Query11.asInSql(tables);
            case "12" -> Query12.asInSql(tables);
            case "14" -> Query14.asInSql(tables);
            case "16" -> Query16.asInSql(tables);
            case "17" -> Query17.asInSql(tables);
            case "18" -> Query18.asInSql(tables);
            case "19" -> Query19.asInSql(tables);
            case "21" -> Query21.asInSql(tables);
            default -> query(number, tables);
        };
    }

    private static Dataset<?, ? extends Record> exactQuery(String number, Tables tables) {
        return switch (number) {
            case "1" -> ExactQuery1.of(tables);
            case "6" -> ExactQuery6.of(tables);
            default ->
                throw new IllegalPlan("Only queries 1 and 6 take --decimals, not " + number
                        + ". Leave it out: all queries can read tables with decimals.");
        };
    }

    private static String removeFormat(List<String> words) {
        int at = words.indexOf("--format");
        if (at < 0) {
            return "parquet";
        }
        words.remove(at);
        String format = at < words.size() ? words.remove(at) : "";
        if (!format.equals("parquet") && !format.equals("csv")) {
            throw new IllegalPlan("--format takes parquet or csv, not \"" + format + "\".");
        }
        return format;
    }

    private static double scale(String word) {
        double scale = word.matches("\\d*\\.?\\d+") ? Double.parseDouble(word) : 0;
        if (scale < Generator.SMALLEST_SCALE || scale > Generator.LARGEST_SCALE) {
            throw new IllegalPlan("The scale must be a number from " + Generator.SMALLEST_SCALE + " to "
                    + Generator.LARGEST_SCALE + ", not " + word + ". Scale 1 has six million line items.");
        }
        return scale;
    }
}
