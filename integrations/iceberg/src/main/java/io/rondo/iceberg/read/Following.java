package io.rondo.iceberg.read;

import io.rondo.engine.planned.position.PositionCommands;
import io.rondo.iceberg.catalog.TableAddress;

/**
 * How a table is read incrementally.
 *
 * @param path of the position
 * @param owner the table's name in the position
 */
public record Following(String path, String owner, boolean skipsDeletes, boolean skipsOverwrites) {
    /** Without the catalog, whose address may change. The position itself tells tables of one name apart. */
    static String ownerOf(TableAddress table) {
        return "Iceberg table " + table.name();
    }

    public static Following of(TableAddress table, String path) {
        return new Following(path, ownerOf(table), false, false);
    }

    public Following skippingDeletes() {
        return new Following(path, owner, true, skipsOverwrites);
    }

    public Following skippingOverwrites() {
        return new Following(path, owner, skipsDeletes, true);
    }

    /** The command that sets the position. */
    String set(Object value) {
        return PositionCommands.of("set", path, owner, value.toString());
    }

    /** The two ways on that are always open, as sentences. */
    String lastResorts() {
        return " To go on from the table as it is, " + PositionCommands.MARK_READ + ". To read all of it again, run "
                + set(PositionCommands.START) + ".";
    }
}
