package io.rondo.iceberg.write;

import io.rondo.engine.planned.io.Partitions;
import io.rondo.engine.recorded.graph.ColumnDirectories;
import io.rondo.iceberg.catalog.ManifestThreads;
import io.rondo.iceberg.catalog.OpenCatalog;
import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.ManifestFiles;
import org.apache.iceberg.PartitionField;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.StructLike;
import org.apache.iceberg.Table;
import org.apache.iceberg.expressions.Expression;
import org.apache.iceberg.expressions.Expressions;
import org.apache.iceberg.expressions.ManifestEvaluator;
import org.apache.iceberg.io.CloseableIterable;
import org.apache.iceberg.transforms.Transform;
import org.apache.iceberg.types.Conversions;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.util.NaNUtil;
import org.apache.iceberg.util.ParallelIterable;

/** Gives a table's partitions the paths of {@link Partitions}, so that they compare with those of directories and other tables. */
final class PartitionPaths {
    private static final Set<Type.TypeID> PARSED =
            Set.of(Type.TypeID.INTEGER, Type.TypeID.LONG, Type.TypeID.DOUBLE, Type.TypeID.STRING, Type.TypeID.DATE);

    private PartitionPaths() {}

    /** The path for values of the first fields. */
    static String named(PartitionSpec spec, List<?> values) {
        return new ColumnDirectories(
                        spec.fields().stream().map(PartitionField::name).toList(), unused -> values)
                .pathOfFirst(values);
    }

    @SuppressWarnings("unchecked")
    static String of(StructLike partition, PartitionSpec spec) {
        List<String> values = new ArrayList<>();
        for (int i = 0; i < partition.size(); i++) {
            Object value = partition.get(i, Object.class);
            var transform = (Transform<?, Object>) spec.fields().get(i).transform();
            values.add(
                    value == null
                            ? null
                            : transform.toHumanString(
                                    spec.partitionType().fields().get(i).type(), value));
        }
        return named(spec, values);
    }

    /** The partitions with rows within the paths: their texts as {@link Partitioner} gives them, by their own paths. */
    static Map<String, String> withRows(TableTarget target, Collection<String> paths) throws Exception {
        Map<String, String> found = new TreeMap<>();
        if (paths.isEmpty()) {
            return found;
        }
        Set<String> wanted = new HashSet<>(paths);
        try (OpenCatalog catalog = OpenCatalog.toRead(target.address().catalog())) {
            Table table = catalog.load(target.address());
            PartitionSpec spec = table.spec();
            Snapshot current = target.branch().head(table);
            if (current == null) {
                return found;
            }
            List<ManifestEvaluator> filters = paths.stream()
                    .map(path -> path.split("/", 2)[0])
                    .distinct()
                    .map(first -> ManifestEvaluator.forPartitionFilter(filterOf(first, spec), spec, true))
                    .toList();
            try (ManifestThreads threads = new ManifestThreads()) {
                Iterable<CloseableIterable<DataFile>> manifests = () -> current.dataManifests(table.io()).stream()
                        .filter(manifest -> manifest.partitionSpecId() == spec.specId()
                                && filters.stream().anyMatch(filter -> filter.eval(manifest)))
                        .<CloseableIterable<DataFile>>map(
                                manifest -> ManifestFiles.read(manifest, table.io(), table.specs())
                                        .select(List.of("partition", "record_count")))
                        .iterator();
                try (CloseableIterable<DataFile> files = new ParallelIterable<>(manifests, threads.pool())) {
                    for (DataFile file : files) {
                        String path = of(file.partition(), spec);
                        if (file.recordCount() > 0 && Partitions.isWithin(path, wanted)) {
                            found.put(path, Partitioner.textOf(file.partition(), spec));
                        }
                    }
                }
            } catch (RuntimeException e) {
                throw catalog.worded(e);
            }
        }
        return found;
    }

    /** Spares the manifests that cannot have a value of the first field, where its path gives that back. It is a filter on that field. */
    private static Expression filterOf(String directory, PartitionSpec spec) {
        Types.NestedField first = spec.partitionType().fields().get(0);
        String text = directory.substring(directory.indexOf('=') + 1);
        boolean plain = spec.fields().get(0).transform().isIdentity()
                ? PARSED.contains(first.type().typeId())
                : first.type().typeId() == Type.TypeID.DATE;
        if (!plain || text.contains("%") || text.equals(ColumnDirectories.NULL)) {
            return Expressions.alwaysTrue();
        }
        try {
            Object value = Conversions.fromPartitionString(first.type(), text);
            return NaNUtil.isNaN(value) ? Expressions.isNaN(first.name()) : Expressions.equal(first.name(), value);
        } catch (IllegalArgumentException | DateTimeException ofAnotherType) {
            return Expressions.alwaysFalse();
        }
    }
}
