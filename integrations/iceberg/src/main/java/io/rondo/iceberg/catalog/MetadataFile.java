package io.rondo.iceberg.catalog;

import io.rondo.engine.planned.io.ConnectorRefusal;
import java.util.List;
import org.apache.iceberg.BaseTable;
import org.apache.iceberg.StaticTableOperations;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableMetadataParser;
import org.apache.iceberg.catalog.Catalog;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;

/** Stands in for the catalog of a table that is named by a file of its metadata, and can only be read. */
record MetadataFile(String location, StorageIo files) implements Catalog {
    @Override
    public Table loadTable(TableIdentifier ignored) {
        if (!files.newInputFile(location).exists()) {
            throw new ConnectorRefusal(
                    "There is no such file. A table may remove its earlier metadata, so name the latest.");
        }
        return new BaseTable(new StaticTableOperations(TableMetadataParser.read(files, location), files), location);
    }

    @Override
    public List<TableIdentifier> listTables(Namespace namespace) {
        throw new UnsupportedOperationException();
    }

    @Override
    public boolean dropTable(TableIdentifier table, boolean purge) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void renameTable(TableIdentifier from, TableIdentifier to) {
        throw new UnsupportedOperationException();
    }
}
