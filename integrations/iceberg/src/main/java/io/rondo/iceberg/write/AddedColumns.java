package io.rondo.iceberg.write;

import java.util.Map;
import java.util.Optional;
import org.apache.iceberg.HasTableOperations;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.Table;
import org.apache.iceberg.Transaction;
import org.apache.iceberg.UpdateSchema;
import org.apache.iceberg.types.TypeUtil;

/**
 * The columns that a job has added to a mirror, which go again if it fails. A property of the table names them, until the
 * job ends or another one begins, which may write them too.
 *
 * @param after the last id that was given out before them
 * @param last the greatest of their ids
 */
record AddedColumns(String job, int after, int last) {
    static final String PROPERTY = "rondo.added-columns";

    static Optional<AddedColumns> of(Table table) {
        return Optional.ofNullable(table.properties().get(PROPERTY))
                .map(text -> text.split(" ", 3))
                .map(words -> new AddedColumns(words[2], Integer.parseInt(words[0]), Integer.parseInt(words[1])));
    }

    /** Changes the columns and sets the property in one commit. */
    static void add(Table table, TableTarget sink, String job) {
        int after = ((HasTableOperations) table).operations().current().lastColumnId();
        Transaction change = table.newTransaction();
        sink.addColumns(change.table());
        if (change.table().schema().sameSchema(table.schema())) {
            return;
        }
        int last = change.table().schema().highestFieldId();
        if (sink.mirrors() && last > after) {
            change.updateProperties()
                    .set(PROPERTY, after + " " + last + " " + job)
                    .commit();
        }
        change.commitTransaction();
    }

    /** They stay if another writer may have put them to use. */
    void takeBack(Table table) {
        if (TableTarget.neededIds(table).stream().anyMatch(this::has)) {
            return;
        }
        for (Snapshot snapshot : table.snapshots()) {
            if (snapshot.schemaId() != null
                    && table.schemas().get(snapshot.schemaId()).highestFieldId() > after) {
                return;
            }
        }
        Schema schema = table.schema();
        Map<Integer, Integer> parents = TypeUtil.indexParents(schema.asStruct());
        UpdateSchema update = table.updateSchema();
        schema.idToName().forEach((id, name) -> {
            if (has(id) && !has(parents.getOrDefault(id, after))) {
                update.deleteColumn(name);
            }
        });
        update.commit();
    }

    private boolean has(int id) {
        return id > after && id <= last;
    }
}
