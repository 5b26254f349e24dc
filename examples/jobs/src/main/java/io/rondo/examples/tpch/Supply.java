package io.rondo.examples.tpch;

import io.rondo.formats.row.Column;

/** A row of the table partsupp: a part as one supplier offers it. */
record Supply(
        @Column("ps_partkey") long part,
        @Column("ps_suppkey") long supplier,
        @Column("ps_availqty") int available,
        @Column("ps_supplycost") double cost,
        @Column("ps_comment") String comment) {}
