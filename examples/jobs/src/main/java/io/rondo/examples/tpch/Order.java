package io.rondo.examples.tpch;

import io.rondo.formats.row.Column;
import java.time.LocalDate;

/** A row of the table orders. */
record Order(
        @Column("o_orderkey") long key,
        @Column("o_custkey") long customer,
        @Column("o_orderstatus") String status,
        @Column("o_totalprice") double totalPrice,
        @Column("o_orderdate") LocalDate date,
        @Column("o_orderpriority") String priority,
        @Column("o_clerk") String clerk,
        @Column("o_shippriority") int shipPriority,
        @Column("o_comment") String comment) {}
