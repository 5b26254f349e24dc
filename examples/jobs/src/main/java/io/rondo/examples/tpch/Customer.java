package io.rondo.examples.tpch;

import io.rondo.formats.row.Column;

/** A row of the table customer. */
record Customer(
        @Column("c_custkey") long key,
        @Column("c_name") String name,
        @Column("c_address") String address,
        @Column("c_nationkey") long nation,
        @Column("c_phone") String phone,
        @Column("c_acctbal") double balance,
        @Column("c_mktsegment") String segment,
        @Column("c_comment") String comment) {}
