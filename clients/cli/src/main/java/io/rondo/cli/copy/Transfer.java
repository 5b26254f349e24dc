package io.rondo.cli.copy;

import io.rondo.formats.table.Table;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a copy does with one table.
 *
 * @param target the name of a table, or a path
 * @param rising the column by which changes are found in a database
 * @param copy how the target's table is read, if it is compared with its source. An upsert with neither writes all rows.
 */
public record Transfer(Table table, String target, Action action, Optional<String> rising, Optional<Table> copy) {
    Transfer(Table table, String target, Action action) {
        this(table, target, action, Optional.empty(), Optional.empty());
    }

    Transfer withTable(Table other) {
        return new Transfer(other, target, action, rising, copy);
    }

    /** Whether it writes only the rows in which the copy differs. */
    boolean compares() {
        return copy.isPresent() && !action.rewrites();
    }

    /** Whether it reads only what its position has not passed. */
    boolean isIncremental() {
        return action == Action.APPEND_NEW || rising.isPresent();
    }

    public enum Action {
        /** The target must not exist. */
        CREATE,
        REPLACE,
        APPEND,
        /** Appends the files or snapshots that are new. */
        APPEND_NEW,
        UPSERT,
        /** Also deletes the rows whose keys the source lacks. */
        UPSERT_AND_DELETE,
        /** Reads the source's keys separately for that, since a reject is not a deleted row. */
        UPSERT_AND_DELETE_WITH_REJECTS,
        /** Replaces the rows, and keeps the columns. */
        REFILL,
        /** Replaces a table, but fails if the new rows lack one of its keys. That check needs no snapshot. */
        REWRITE,
        /** Reads the source's keys separately for that check, since a reject is not a deleted row. */
        REWRITE_WITH_REJECTS;

        public String word() {
            return (rewrites() ? REPLACE : deletes() ? UPSERT_AND_DELETE : this)
                    .name()
                    .toLowerCase(Locale.ROOT)
                    .replace('_', '-');
        }

        boolean appends() {
            return this == APPEND || this == APPEND_NEW;
        }

        boolean replaces() {
            return this == REPLACE || this == REFILL || rewrites();
        }

        boolean rewrites() {
            return this == REWRITE || this == REWRITE_WITH_REJECTS;
        }

        /** The arguments of a dead run may have two earlier names. */
        private static Action named(String name) {
            return name.equals("FILL") ? CREATE : name.equals("REPLACE_ROWS") ? REPLACE : valueOf(name);
        }

        boolean deletes() {
            return this == UPSERT_AND_DELETE || this == UPSERT_AND_DELETE_WITH_REJECTS;
        }
    }

    /** Words with commas between them: one for all tables and then all copies, and three for each transfer. */
    static String pack(List<Transfer> all) {
        List<Table> tables = Stream.concat(
                        all.stream().map(Transfer::table), all.stream().flatMap(one -> one.copy.stream()))
                .toList();
        return all.stream()
                .flatMap(one -> Stream.of(one.target, one.action.name(), one.rising.orElse("")))
                .map(word -> URLEncoder.encode(word, StandardCharsets.UTF_8))
                .collect(Collectors.joining(",", Table.encode(tables) + ",", ""));
    }

    static List<Transfer> unpack(String text) {
        String[] parts = text.split(",", -1);
        Iterator<String> words = Stream.of(parts)
                .skip(1)
                .map(word -> URLDecoder.decode(word, StandardCharsets.UTF_8))
                .iterator();
        List<Table> tables = Table.decode(parts[0]);
        int count = parts.length / 3;
        List<Transfer> all = new ArrayList<>();
        for (Table table : tables.subList(0, count)) {
            String target = words.next();
            all.add(new Transfer(
                    table,
                    target,
                    Action.named(words.next()),
                    Optional.of(words.next()).filter(column -> !column.isEmpty()),
                    tables.stream()
                            .skip(count)
                            .filter(copy -> copy.name().equals(target))
                            .findFirst()));
        }
        return all;
    }
}
