package io.rondo.tests.processes;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rondo.testing.postgres.Postgres;
import io.rondo.testing.s3.ObjectServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.zip.GZIPOutputStream;

/**
 * What {@link MirrorJob} reads, a table that changes and a prefix where files land, and a model of the rows that its
 * tables must have. The model uses nothing of Rondo.
 */
final class Shop {
    private static final LocalDate FIRST_DAY = LocalDate.of(2021, 1, 1);
    private static final int CUSTOMERS = 2000;
    private static final int CHANGES_A_DAY = 30;
    private static final int ORDERS_A_DAY = 100;

    private record Order(LocalDate day, BigDecimal amount, String coupon) {}

    private record Customer(String name, String tier) {}

    private final ObjectServer objects;
    private final String bucket;
    private final String url;
    private final Random random;
    private final Map<Long, Customer> customers = new TreeMap<>();
    private final Map<Long, Order> orders = new TreeMap<>();

    /** The day on which each file has landed, by its name. */
    private final Map<String, Integer> landed = new HashMap<>();

    private String prefix = "landing";
    private boolean wide;
    private int today;
    private int ticks;
    private long lastOrder;
    private int rejects;

    Shop(ObjectServer objects, String bucket, String url, Random random) {
        this.objects = objects;
        this.bucket = bucket;
        this.url = url;
        this.random = random;
        Postgres.sql(
                url,
                "CREATE TABLE customers (id bigint PRIMARY KEY, name text, changed timestamp NOT NULL,"
                        + " deleted boolean NOT NULL); CREATE INDEX ON customers (changed)");
        List<String> statements = new ArrayList<>();
        for (long id = 0; id < CUSTOMERS; id++) {
            statements.add(change(id, false, now()));
        }
        Postgres.sql(url, String.join(";", statements));
    }

    void nextDay() {
        today++;
        ticks = 0;
        changeMore();
    }

    /** Customers come, change, go and return. Orders land, some of them late, and some are bad. */
    void changeMore() {
        List<String> statements = new ArrayList<>();
        for (int i = 0; i < CHANGES_A_DAY; i++) {
            statements.add(change(random.nextInt(CUSTOMERS * 3 / 2), random.nextInt(5) == 0, now()));
        }
        Postgres.sql(url, String.join(";", statements));
        land(
                day(today) + "-" + lastOrder + ".csv",
                csv(day(today), ORDERS_A_DAY, true).getBytes(UTF_8));
        if (random.nextInt(4) == 0) {
            LocalDate late = day(today - 1 - random.nextInt(60));
            land(late + "-" + lastOrder + ".csv", csv(late, 5, true).getBytes(UTF_8));
        }
    }

    private LocalDateTime now() {
        return day(today).atStartOfDay().plusSeconds(++ticks).plusNanos(1000);
    }

    static LocalDate day(int number) {
        return FIRST_DAY.plusDays(number);
    }

    private String change(long id, boolean deleted, LocalDateTime time) {
        Customer row = new Customer("name-" + random.nextInt(1_000_000), wide ? "tier-" + random.nextInt(3) : null);
        if (deleted) {
            customers.remove(id);
        } else {
            customers.put(id, row);
        }
        return "DELETE FROM customers WHERE id = %d; INSERT INTO customers VALUES (%d, '%s', '%s', %b%s)"
                .formatted(id, id, row.name, time, deleted, wide ? ", '" + row.tier + "'" : "");
    }

    private String csv(LocalDate day, int rows, boolean readable) {
        StringBuilder text = new StringBuilder(wide ? "id,day,amount,coupon\n" : "id,day,amount\n");
        for (int i = 0; i < rows; i++) {
            Order order = new Order(
                    day, BigDecimal.valueOf(random.nextInt(100_000), 2), wide ? "c" + random.nextInt(9) : null);
            boolean bad = readable && random.nextInt(500) == 0;
            text.append(++lastOrder).append(',').append(day).append(',').append(bad ? "much" : order.amount);
            text.append(wide ? "," + order.coupon + "\n" : "\n");
            if (bad) {
                rejects++;
            } else if (readable) {
                orders.put(lastOrder, order);
            }
        }
        return text.toString();
    }

    private void land(String name, byte[] content) {
        objects.put(bucket, prefix + "/" + name, content);
        landed.put(name, today);
    }

    /** A gzip is cut short after many good rows. */
    void landBrokenFile() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(bytes)) {
            out.write(csv(day(today), 20_000, false).getBytes(UTF_8));
        }
        land("broken-" + today + ".csv.gz", Arrays.copyOf(bytes.toByteArray(), bytes.size() * 9 / 10));
        rejects++;
    }

    /** A new customer appears with a time that earlier runs have passed. Returns a time before that. */
    String backdateCustomer() {
        LocalDateTime start = day(today - 2).atStartOfDay();
        Postgres.sql(url, change(2L * CUSTOMERS + today, false, start.plusNanos(1000)));
        return start.toLocalDate() + " 00:00:00";
    }

    void addColumns() {
        Postgres.sql(url, "ALTER TABLE customers ADD tier text");
        wide = true;
    }

    void moveLanding() {
        String target = "moved/" + prefix;
        for (String name : landed.keySet()) {
            objects.put(bucket, target + "/" + name, objects.get(bucket, prefix + "/" + name));
            objects.delete(bucket, prefix + "/" + name);
        }
        prefix = target;
    }

    /** As a lifecycle rule does. */
    void deleteFilesOlderThan(int days) {
        for (String name : List.copyOf(landed.keySet())) {
            if (landed.get(name) < today - days) {
                objects.delete(bucket, prefix + "/" + name);
                landed.remove(name);
            }
        }
    }

    void forgetOrdersBefore(LocalDate day) {
        orders.values().removeIf(order -> order.day.isBefore(day));
    }

    int today() {
        return today;
    }

    String landing() {
        return "s3://" + bucket + "/" + prefix;
    }

    boolean isWide() {
        return wide;
    }

    /** The bad rows and files. */
    int rejects() {
        return rejects;
    }

    /** The columns that {@link #rows} gives. */
    String columns(String table) {
        return table.equals("orders") ? "id,day,amount" + (wide ? ",coupon" : "") : "id,name" + (wide ? ",tier" : "");
    }

    /** In the order of their ids, with tabs between the values. */
    List<String> rows(String table) {
        List<String> rows = new ArrayList<>();
        if (table.equals("orders")) {
            orders.forEach((id, row) -> rows.add(id + "\t" + row.day + "\t" + row.amount + added(row.coupon)));
        } else {
            customers.forEach((id, row) -> rows.add(id + "\t" + row.name + added(row.tier)));
        }
        return rows;
    }

    private String added(String value) {
        return wide ? "\t" + value : "";
    }
}
