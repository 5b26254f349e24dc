package io.rondo.examples.tpch;

import io.rondo.formats.row.Column;

/** A row of the table nation. */
record Nation(
        @Column("n_nationkey") long key,
        @Column("n_name") String name,
        @Column("n_regionkey") long region,
        @Column("n_comment") String comment) {}
