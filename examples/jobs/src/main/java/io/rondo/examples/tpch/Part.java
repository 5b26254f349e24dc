package io.rondo.examples.tpch;

import io.rondo.formats.row.Column;

/** A row of the table part. */
record Part(
        @Column("p_partkey") long key,
        @Column("p_name") String name,
        @Column("p_mfgr") String manufacturer,
        @Column("p_brand") String brand,
        @Column("p_type") String type,
        @Column("p_size") int size,
        @Column("p_container") String container,
        @Column("p_retailprice") double retailPrice,
        @Column("p_comment") String comment) {}
