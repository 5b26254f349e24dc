package io.rondo.cli.copy;

import io.rondo.formats.table.Location;
import io.rondo.formats.table.Rows;
import io.rondo.formats.table.Table;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.temporal.ChronoField;
import java.time.temporal.Temporal;
import java.util.Set;

/** Cuts the times that {@code --type} names to microseconds, for a target whose writer would refuse finer ones. */
final class CutTimes {
    private static final Set<Class<?>> TIMES = Set.of(Instant.class, LocalDateTime.class, LocalTime.class);

    private CutTimes() {}

    static Rows of(Rows rows, CopyArguments given, Table table) {
        boolean keepsNanos = Location.isAddress(given.to())
                ? !given.to().startsWith(Location.ICEBERG)
                : FileTarget.of(given).keepsNanos();
        Rows result = rows;
        for (String column : table.schema().names()) {
            Class<?> type = table.schema().typeOf(column);
            if (!keepsNanos && TIMES.contains(type) && given.declared(table).contains(column)) {
                result = cut(result, column, type.asSubclass(Temporal.class));
            }
        }
        return result;
    }

    private static <T extends Temporal> Rows cut(Rows rows, String column, Class<T> type) {
        return rows.withColumn(column, type, row -> {
            T time = row.get(column, type);
            return time == null
                    ? null
                    : type.cast(time.with(ChronoField.MICRO_OF_SECOND, time.get(ChronoField.MICRO_OF_SECOND)));
        });
    }
}
