package io.rondo.examples.tpch;

import io.rondo.formats.row.Column;

/** A row of the table region. */
record Region(
        @Column("r_regionkey") long key,
        @Column("r_name") String name,
        @Column("r_comment") String comment) {}
