package io.rondo.examples.tpch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.local.LocalJobRunner;
import io.rondo.api.local.TestJob;
import io.rondo.testing.tpch.TpchAnswers;
import io.trino.tpch.TpchColumn;
import io.trino.tpch.TpchTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command line, the columns of the answers, and cases that the tables of {@link GeneratedTablesTest} lack. */
class TpchTest {
    private static final List<String> HEADERS = List.of(
            "l_returnflag,l_linestatus,sum_qty,sum_base_price,sum_disc_price,sum_charge,avg_qty,avg_price,avg_disc,"
                    + "count_order",
            "s_acctbal,s_name,n_name,p_partkey,p_mfgr,s_address,s_phone,s_comment",
            "l_orderkey,revenue,o_orderdate,o_shippriority",
            "o_orderpriority,order_count",
            "n_name,revenue",
            "revenue",
            "supp_nation,cust_nation,l_year,revenue",
            "o_year,mkt_share",
            "nation,o_year,sum_profit",
            "c_custkey,c_name,revenue,c_acctbal,n_name,c_address,c_phone,c_comment",
            "ps_partkey,value",
            "l_shipmode,high_line_count,low_line_count",
            "c_count,custdist",
            "promo_revenue",
            "s_suppkey,s_name,s_address,s_phone,total_revenue",
            "p_brand,p_type,p_size,supplier_cnt",
            "avg_yearly",
            "c_name,c_custkey,o_orderkey,o_orderdate,o_totalprice,sum_quantity",
            "revenue",
            "s_name,s_address",
            "s_name,numwait",
            "cntrycode,numcust,totacctbal");

    @TempDir
    Path tables;

    @BeforeEach
    void makeEmptyTables() throws IOException {
        for (TpchTable<?> table : TpchTable.getTables()) {
            add(
                    table.getTableName(),
                    table.getColumns().stream().map(TpchColumn::getColumnName).collect(Collectors.joining("|")));
        }
    }

    @Test
    void emptyTablesGiveTheColumnsAndATotalOfNull() throws Exception {
        for (int query = 1; query <= TpchAnswers.QUERIES; query++) {
            String csv = run(query, tables, "out", "--format", "csv").text("main");
            assertEquals(HEADERS.get(query - 1), csv.lines().findFirst().orElseThrow());
            boolean total = Set.of(6, 14, 17, 19).contains(query);
            assertEquals(total ? List.of(List.of("")) : List.of(), TpchAnswers.rows(csv), "query " + query);
        }
    }

    @Test
    void theMarketShareIsThatOfBrazilsSuppliers() throws Exception {
        add("region", "1|AMERICA|c", "3|EUROPE|c");
        add("nation", "2|BRAZIL|1|c", "6|FRANCE|3|c");
        add("supplier", "1|s|a|2|p|0|c", "2|s|a|6|p|0|c");
        add("customer", "1|n|a|2|p|0|s|c", "2|n|a|6|p|0|s|c");
        add("part", "1|n|m|b|ECONOMY ANODIZED STEEL|1|c|0|c");
        add("orders", "1|1|F|0|1996-12-31|p|c|0|c", "2|2|F|0|1996-12-31|p|c|0|c", "3|1|F|0|1997-01-01|p|c|0|c");
        add("lineitem", item(1, 1, 1, 1, 100), item(1, 1, 2, 1, 300), item(2, 1, 1, 1, 50), item(3, 1, 1, 1, 50));
        assertEquals(List.of(List.of("1996", "0.25")), answer(8));
    }

    @Test
    void theShareOfImportantStockFollowsTheNumberOfSuppliers() throws Exception {
        add("nation", "6|FRANCE|3|c", "7|GERMANY|3|c");
        add("supplier", "1|s|a|7|p|0|c", "2|s|a|7|p|0|c", "3|s|a|6|p|0|c", "4|s|a|6|p|0|c");
        add("partsupp", "1|1|25|1|c", "2|1|10|2|c", "2|2|10|1|c", "3|2|45|1|c", "4|3|99|1|c");
        assertEquals(List.of(List.of("3", "45.0"), List.of("2", "30.0")), answer(11));
    }

    @Test
    void suppliersWithComplaintsDoNotCount() throws Exception {
        add("supplier", "1|s|a|2|p|0|a Customer has Complaints", "2|s|a|2|p|0|Complaints of no Customer");
        add("part", "1|n|m|Brand#11|TIN|3|c|0|c", "2|n|m|Brand#11|TIN|3|c|0|c");
        add("partsupp", "1|1|0|0|c", "1|2|0|0|c", "2|2|0|0|c");
        assertEquals(List.of(List.of("Brand#11", "TIN", "3", "1")), answer(16));
    }

    @Test
    void aQuantityIsSmallByTheMeanOfItsOwnPart() throws Exception {
        add("part", "1|n|m|Brand#23|t|1|MED BOX|0|c", "2|n|m|Brand#23|t|1|MED BOX|0|c");
        add("lineitem", item(1, 1, 1, 4, 70), item(1, 1, 1, 46, 1), item(1, 2, 1, 1, 1), item(1, 2, 1, 9, 1));
        add("lineitem", item(1, 3, 1, 1, 1), item(1, 3, 1, 49, 1));
        assertEquals(List.of(List.of("10.0")), answer(17));
    }

    @Test
    void convertedItemsAreFoundAsAFileOrADirectoryAndSumExactly() throws Exception {
        add("lineitem", "1|1|1|1|1|0.10|0.05|0|N|O|1994-01-01|1994-01-01|1994-01-01|i|m|c");
        add("lineitem", "1|1|1|2|1|0.20|0.07|0|N|O|1994-12-31|1994-01-01|1994-01-01|i|m|c");
        byte[] parquet = run("convert", tables, "out", "--decimals")
                .files()
                .get("main")
                .values()
                .iterator()
                .next();
        for (String file : List.of("lineitem.parquet", "lineitem/part-0")) {
            Path path = tables.resolve(file);
            Files.createDirectories(path.getParent());
            Files.write(path, parquet);
            String csv = run(6, tables, "out", "--decimals").text("main");
            assertEquals(List.of(List.of("0.0190")), TpchAnswers.rows(csv));
            Files.delete(path);
        }
    }

    @Test
    void badArgumentsAreRefused() {
        assertRefused("There is no query 23", "23 in out");
        assertRefused("takes 3 arguments, not 2", "1 in");
        assertRefused("--scale is unknown", "11 in out --scale 1");
        assertRefused("takes parquet or csv", "1 in out --format");
        assertRefused("Only queries 1 and 6", "2 in out --decimals");
        assertRefused("from 0.001 to 100000, not NaN", "generate NaN out");
        assertRefused("only Parquet", "generate 1 out --format csv");
    }

    private static void assertRefused(String message, String command) {
        Object[] words = Stream.of(command.split(" ", -1)).toArray();
        String found = assertThrows(RuntimeException.class, () -> run(words)).getMessage();
        assertTrue(found.contains(message), found);
    }

    private static String item(int order, int part, int supplier, int quantity, int price) {
        return order + "|" + part + "|" + supplier + "|1|" + quantity + "|" + price
                + "|0|0|N|O|1997-01-01|1997-01-01|1997-01-01|i|m|c";
    }

    private void add(String table, String... rows) throws IOException {
        Files.write(
                tables.resolve(table + ".tbl"), List.of(rows), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    private List<List<String>> answer(int query) throws Exception {
        return TpchAnswers.rows(run(query, tables, "out", "--format", "csv").text("main"));
    }

    private static LocalJobRunner.Result run(Object... arguments) throws Exception {
        return LocalJobRunner.run(TestJob.of(Tpch.class, arguments));
    }
}
