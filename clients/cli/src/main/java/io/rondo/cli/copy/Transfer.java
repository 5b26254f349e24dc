package io.rondo.cli.copy;

import io.rondo.formats.table.Table;
import io.rondo.formats.table.TableText;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * What a copy does with one table.
 *
 * @param target the name of a table, or a path
 * @param rising the column by which changes are found in a database
 */
public record Transfer(Table table, String target, Action action, Optional<String> rising) {
    public enum Action {
        /** The target must not exist. */
        CREATE,
        REPLACE,
        APPEND,
        /** Appends the files or snapshots that are new. */
        APPEND_NEW,
        UPSERT,
        /** Also deletes the rows whose keys the source lacks. */
        UPSERT_AND_DELETE;

        public String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        boolean isIncremental() {
            return this == APPEND_NEW || this == UPSERT || this == UPSERT_AND_DELETE;
        }
    }

    static String pack(List<Transfer> all) {
        var out = new TableText.Writer();
        return out.list(
                        all,
                        one -> out.add(one.table)
                                .word(one.target)
                                .word(one.action)
                                .list(one.rising.stream().toList(), out::word))
                .text();
    }

    static List<Transfer> unpack(String text) {
        var in = new TableText.Reader(text);
        return in.list(() -> new Transfer(
                in.table(),
                in.word(),
                Action.valueOf(in.word()),
                in.list(in::word).stream().findFirst()));
    }
}
