package io.rondo.jdbc.read;

import java.sql.SQLException;
import java.util.List;

/**
 * The rows that had a position's value when it was stored, hashed twice, to tell a changed row from a new one.
 *
 * @param keys the hashes of their primary keys
 * @param rows those of the columns that the {@link Census} watches, which include that key
 */
public record Versions(List<Long> keys, List<Long> rows) {
    public static final Versions NONE = new Versions(List.of(), List.of());

    /** None without a primary key. */
    public static Versions of(Ties watched, Clause where, int most) throws SQLException {
        Ties primary = Ties.ofPrimaryKey(watched.relation());
        return primary.identity().isEmpty()
                ? NONE
                : new Versions(primary.hashes(where, most), watched.hashes(where, most));
    }

    /** How many of the rows still meet their condition, and have changed. Zero if that cannot be told. */
    public long changed(Ties watched, Clause where) throws SQLException {
        Ties primary = Ties.ofPrimaryKey(watched.relation());
        if (keys.isEmpty() || primary.identity().isEmpty() || !watched.canHash()) {
            return 0;
        }
        return Math.max(0, primary.countSeen(where, keys) - watched.countSeen(where, rows));
    }
}
