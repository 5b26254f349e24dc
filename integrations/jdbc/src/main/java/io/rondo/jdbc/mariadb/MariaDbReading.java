package io.rondo.jdbc.mariadb;

import io.rondo.jdbc.connection.Database;
import io.rondo.jdbc.connection.Session;
import io.rondo.jdbc.read.Clause;
import io.rondo.jdbc.read.HeldMoment;
import io.rondo.jdbc.read.JobSnapshots;
import io.rondo.jdbc.read.Key;
import io.rondo.jdbc.read.OpenWriters;
import io.rondo.jdbc.read.Reading;
import io.rondo.jdbc.read.Relation;
import io.rondo.jdbc.read.SourceColumn;
import java.sql.SQLException;
import java.sql.SQLRecoverableException;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tasks read a {@link HeldMoment}. Open writers show by their uncommitted rows. */
final class MariaDbReading extends Reading implements HeldMoment.Transactions {
    private static final int CELLS = 1 << 14;

    /** Half of each limit on connections is left to others. */
    private static final String ROOM =
            "SELECT IF(@@max_user_connections > 0, LEAST(@@max_user_connections, @@max_connections), @@max_connections) DIV 2";

    /** The end of InnoDB's log, under the names of MariaDB and of MySQL. */
    private static final String LOG_END =
            "SHOW GLOBAL STATUS WHERE Variable_name IN ('Innodb_lsn_current', 'Innodb_redo_log_current_lsn')";

    /** MySQL shows an ordinary user only that it is read-only. */
    private static final String READ_ONLY_REPLICA =
            "SELECT CONCAT(@@global.read_only) NOT IN ('0', 'OFF') /*M! AND @@gtid_slave_pos <> '' */";

    MariaDbReading() {
        super(new MariaDbCatalog(), new MariaDbRawValues());
    }

    /** An ENUM is sorted by its place, and compared as text. */
    @Override
    public boolean maySortOtherwise() {
        return true;
    }

    @Override
    public boolean indexesHavePrimaryKey() {
        return true;
    }

    /** MySQL 9.6 has no MD5. */
    @Override
    public Optional<String> exactOrder(SourceColumn column) {
        return Optional.of("SHA2(" + column.sql() + ", 256)");
    }

    @Override
    public boolean drainsQueries() {
        return true;
    }

    @Override
    public boolean begin(Session session, Database database, String snapshot) throws SQLException {
        super.begin(session, database, snapshot);
        if (!session.lent()) {
            session.execute("SET TRANSACTION ISOLATION LEVEL REPEATABLE READ");
        }
        return false;
    }

    @Override
    public JobSnapshots snapshots(Database database) throws Exception {
        return HeldMoment.of(database, this);
    }

    @Override
    public int allowed(Session session, List<Database> written) throws SQLException {
        return session.query(row -> row.getInt(1), ROOM).get(0);
    }

    @Override
    public Optional<String> commitMark(Session session) throws SQLException {
        return session.query(row -> row.getString(2), LOG_END).stream().findFirst();
    }

    @Override
    public void beginHeld(Session session) throws SQLException {
        session.connection().setAutoCommit(false);
        session.execute("SET wait_timeout = 2147483");
        session.execute("SET TRANSACTION ISOLATION LEVEL REPEATABLE READ");
        session.execute("START TRANSACTION WITH CONSISTENT SNAPSHOT");
    }

    @Override
    public boolean isStandby(Session session) throws SQLException {
        return session.holds(READ_ONLY_REPLICA)
                || session.query(row -> row.getString(2), "SHOW GLOBAL STATUS LIKE 'Slave_running'")
                        .contains("ON");
    }

    /** A TRUNCATE commits at once, so a table looks empty until its reload commits. */
    @Override
    public void requireNoLoad(Relation empty) throws SQLException {
        empty.session().rollBack();
        empty.session().execute("SET TRANSACTION ISOLATION LEVEL READ UNCOMMITTED");
        boolean loaded = empty.has(Clause.ALWAYS);
        empty.session().rollBack();
        if (loaded && !empty.has(Clause.ALWAYS)) {
            throw new SQLRecoverableException(empty.sql() + " is being loaded, and has no committed rows yet.");
        }
    }

    @Override
    public Optional<OpenWriters.Transaction> await(OpenWriters writers) throws Exception {
        Session session = writers.key().relation().session();

        Clause digests = digests(writers.key(), writers.rows(), writers.changing());
        session.rollBack();
        BitSet unsettled = new BitSet();
        unsettled.set(0, CELLS);
        writers.requireEnd(() -> {
            unsettled.and(uncommitted(session, digests));
            return unsettled.isEmpty() ? List.of() : List.of("uncommitted rows: at least " + unsettled.cardinality());
        });
        return Optional.empty();
    }

    /**
     * The query for a digest of the rows in each cell. On a busy table some row is always uncommitted, but a cell that
     * has once been found settled has nothing left of the transactions that were open before.
     */
    private static Clause digests(Key key, Clause rows, List<String> changing) throws SQLException {
        Relation relation = key.relation();
        String cell = checksum(key, relation.primaryKey()) + " % " + CELLS;
        return relation.select(Clause.of(cell + ", CONCAT(COUNT(*), ' ', SUM(" + checksum(key, changing) + "))"), rows)
                .plus(" GROUP BY 1");
    }

    /** Each column has its own, since texts of different collations cannot be joined. */
    private static String checksum(Key key, List<String> others) throws SQLException {
        return Stream.concat(key.columns().stream(), key.relation().columns(others).stream())
                .map(column -> "COALESCE(CRC32(" + column.selected() + "), -1)")
                .collect(Collectors.joining(", ", "CRC32(CONCAT_WS(' ', ", "))"));
    }

    /** The cells that have rows which are not committed, or not as they are. */
    private static BitSet uncommitted(Session session, Clause digests) throws SQLException {
        Map<Integer, String> dirty = read(session, digests, "READ UNCOMMITTED");
        Map<Integer, String> committed = read(session, digests, "READ COMMITTED");
        BitSet cells = new BitSet();
        dirty.forEach((cell, digest) -> cells.set(cell, !digest.equals(committed.get(cell))));
        return cells;
    }

    private static Map<Integer, String> read(Session session, Clause digests, String isolation) throws SQLException {
        session.execute("SET TRANSACTION ISOLATION LEVEL " + isolation); // for the next one only
        return digests.query(session, row -> Map.entry(row.getInt(1), row.getString(2))).stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }
}
