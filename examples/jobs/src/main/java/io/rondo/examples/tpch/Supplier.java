package io.rondo.examples.tpch;

import io.rondo.formats.row.Column;

/** A row of the table supplier. */
record Supplier(
        @Column("s_suppkey") long key,
        @Column("s_name") String name,
        @Column("s_address") String address,
        @Column("s_nationkey") long nation,
        @Column("s_phone") String phone,
        @Column("s_acctbal") double balance,
        @Column("s_comment") String comment) {}
