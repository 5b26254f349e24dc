package io.rondo.tests.jdbc;

import io.rondo.testing.database.Clients;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Seeded clients that insert, update and delete in transactions, which they keep open for a while and sometimes roll
 * back. They keep a model of what they have committed.
 */
final class BusyClients implements AutoCloseable {
    static final int TOTALS = 4;

    private static final int CLIENTS = 3;
    private static final int TRANSACTIONS = 3;
    private static final int LONGEST_PAUSE_NANOS = 15_000_000;

    /** The version of each order. */
    final Map<Long, Long> orders = new ConcurrentHashMap<>();

    /** What the clients have put into the totals, less what they have taken out. */
    final AtomicLong amount = new AtomicLong();

    final AtomicLong commits = new AtomicLong();
    final AtomicLong backdated = new AtomicLong();

    private final List<Client> clients = new ArrayList<>();
    private final List<Future<?>> begun = new ArrayList<>();

    private interface Transaction {
        void run(Client client) throws SQLException;
    }

    BusyClients(String url, long seed) throws SQLException {
        Random seeds = new Random(seed);
        for (int i = 1; i <= CLIENTS; i++) {
            clients.add(new Client(DriverManager.getConnection(url), new Random(seeds.nextLong()), i * 1_000_000L));
        }
    }

    void changeOrders() {
        clients.forEach(client -> begin(client, TRANSACTIONS, Client::changeOrders));
    }

    void changeTotals() {
        clients.forEach(client -> begin(client, TRANSACTIONS, Client::changeTotal));
    }

    /** Adds an order with a time that the position has passed. */
    void backdateAnOrder() {
        begin(clients.get(0), 1, Client::backdate);
    }

    private void begin(Client client, int times, Transaction transaction) {
        for (int i = 0; i < times; i++) {
            begun.add(client.thread.submit(() -> {
                transaction.run(client);
                return null;
            }));
        }
    }

    void awaitRest() {
        try {
            for (Future<?> transaction : begun) {
                transaction.get();
            }
        } catch (Exception e) {
            throw new AssertionError(e);
        }
        begun.clear();
    }

    @Override
    public void close() throws SQLException {
        for (Client client : clients) {
            client.thread.shutdownNow();
            client.connection.close();
        }
    }

    private final class Client {
        private final ExecutorService thread = Executors.newSingleThreadExecutor();
        private final Connection connection;
        private final Random random;
        private long lastId;
        private long version;

        Client(Connection connection, Random random, long firstId) throws SQLException {
            this.connection = connection;
            this.random = random;
            this.lastId = firstId;
            connection.setAutoCommit(false);
        }

        private List<String> run(String statement) throws SQLException {
            List<String> values = Clients.sql(connection, statement);
            LockSupport.parkNanos(random.nextInt(LONGEST_PAUSE_NANOS));
            return values;
        }

        private boolean commitMostly() throws SQLException {
            if (random.nextInt(8) == 0) {
                connection.rollback();
                return false;
            }
            connection.commit();
            commits.incrementAndGet();
            return true;
        }

        /** Only its own latest orders, so that no later change makes up for one that was lost. */
        void changeOrders() throws SQLException {
            Map<Long, Long> changes = new HashMap<>();
            for (int left = 1 + random.nextInt(3); left > 0; left--) {
                long id = lastId - random.nextInt(4);
                int choice = random.nextInt(10);
                if (choice < 3 || changes.getOrDefault(id, orders.get(id)) == null) {
                    run("INSERT INTO orders VALUES (" + ++lastId + ", " + ++version
                            + ", CURRENT_TIMESTAMP(0), CURRENT_TIMESTAMP(6))");
                    changes.put(lastId, version);
                } else if (choice < 9) {
                    run("UPDATE orders SET version = " + ++version
                            + ", coarse = CURRENT_TIMESTAMP(0), fine = CURRENT_TIMESTAMP(6) WHERE id = " + id);
                    changes.put(id, version);
                } else {
                    run("DELETE FROM orders WHERE id = " + id);
                    changes.put(id, null);
                }
            }
            if (commitMostly()) {
                changes.forEach((id, latest) -> orders.compute(id, (same, old) -> latest));
            }
        }

        void backdate() throws SQLException {
            long id = -backdated.incrementAndGet();
            run("INSERT INTO orders VALUES (" + id + ", 0, '2024-01-01', '2024-01-01')");
            connection.commit();
            orders.put(id, 0L);
        }

        void changeTotal() throws SQLException {
            int id = random.nextInt(TOTALS);
            long change = 0;
            try {
                switch (random.nextInt(5)) {
                    case 0 -> change = insertTotal(id);
                    case 1 -> change = -deleteTotal(id);
                    case 2 -> change = -deleteTotal(id) + insertTotal(id);
                    case 3 -> run("UPDATE totals SET id = " + (lastId + ++version * 10_000_000) + " WHERE id = " + id);
                    default -> {
                        change = 10L
                                * run("SELECT id FROM totals WHERE id = " + id + " FOR UPDATE")
                                        .size();
                        run("UPDATE totals SET amount = amount + " + change + " WHERE id = " + id);
                    }
                }
            } catch (SQLException e) {
                if (!e.getSQLState().matches("23...|40...") && e.getErrorCode() != 1020) {
                    throw e; // other than a taken key, a deadlock, or MariaDB's changed record
                }
                connection.rollback();
                return;
            }
            if (commitMostly()) {
                amount.addAndGet(change);
            }
        }

        private long insertTotal(int id) throws SQLException {
            run("INSERT INTO totals VALUES (" + id + ", 1000)");
            return 1000;
        }

        private long deleteTotal(int id) throws SQLException {
            return run("DELETE FROM totals WHERE id = " + id + " RETURNING amount").stream()
                    .mapToLong(Long::parseLong)
                    .sum();
        }
    }
}
