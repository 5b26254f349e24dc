package io.rondo.iceberg.catalog;

import io.rondo.api.IllegalPlan;
import org.apache.iceberg.BaseTable;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableProperties;

/** Refuses the tables that the library loads, and that Rondo can neither read nor write. */
public final class SupportedTables {
    private static final int NEWEST_FORMAT = 3;

    private SupportedTables() {}

    public static void require(Table table) {
        if (!(table instanceof BaseTable ofRows)) {
            throw new IllegalPlan("It is a table of metadata, which Rondo does not support.");
        }
        int version = ofRows.operations().current().formatVersion();
        if (version > NEWEST_FORMAT) {
            throw new IllegalPlan("The table has format version " + version + ", and Rondo knows versions 1 to "
                    + NEWEST_FORMAT + ". Use another engine.");
        } else if (table.properties().containsKey(TableProperties.ENCRYPTION_TABLE_KEY)) {
            throw new IllegalPlan("The table is encrypted, which Rondo does not support. Use another engine.");
        }
    }
}
