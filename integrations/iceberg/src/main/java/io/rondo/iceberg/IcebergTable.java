package io.rondo.iceberg;

import io.rondo.iceberg.catalog.TableAddress;

/** A table of an {@link Iceberg} catalog. Immutable. */
public final class IcebergTable {
    private final TableAddress address;

    IcebergTable(TableAddress address) {
        this.address = address;
    }

    /** Names table and catalog, without secrets. */
    @Override
    public String toString() {
        return address.toString();
    }
}
