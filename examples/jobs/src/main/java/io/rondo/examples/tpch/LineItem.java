package io.rondo.examples.tpch;

import io.rondo.formats.row.Column;
import java.time.LocalDate;

/** A row of the table lineitem. */
record LineItem(
        @Column("l_orderkey") long order,
        @Column("l_partkey") long part,
        @Column("l_suppkey") long supplier,
        @Column("l_linenumber") int number,
        @Column("l_quantity") double quantity,
        @Column("l_extendedprice") double price,
        @Column("l_discount") double discount,
        @Column("l_tax") double tax,
        @Column("l_returnflag") String returnFlag,
        @Column("l_linestatus") String status,
        @Column("l_shipdate") LocalDate shipDate,
        @Column("l_commitdate") LocalDate commitDate,
        @Column("l_receiptdate") LocalDate receiptDate,
        @Column("l_shipinstruct") String shipInstructions,
        @Column("l_shipmode") String shipMode,
        @Column("l_comment") String comment) {

    double revenue() {
        return price * (1 - discount);
    }

    double charge() {
        return revenue() * (1 + tax);
    }

    boolean late() {
        return receiptDate.isAfter(commitDate);
    }
}
