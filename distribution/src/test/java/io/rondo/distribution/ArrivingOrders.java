package io.rondo.distribution;

import java.io.IOException;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/** Delivers random CSV files of orders day by day, and computes on plain lists what a load of all of them must give. */
final class ArrivingOrders {
    private static final LocalDate FIRST_DAY = LocalDate.of(2025, 1, 30);
    private static final int CUSTOMERS = 40;

    /** Where files arrive. */
    interface Inbox {
        /** @param day that of the orders, which a late file has as its time */
        void put(String name, String text, LocalDate day) throws IOException;
    }

    private record Order(long id, LocalDate day, String customer, long cents) {
        String line() {
            return id + "," + day + "," + customer + "," + BigDecimal.valueOf(cents, 2);
        }
    }

    private record OrderFile(String name, LocalDate day, List<String> lines, List<Order> good, List<String> bad) {}

    private final Random random;
    private final Inbox inbox;
    private final List<OrderFile> delayed = new ArrayList<>();
    private final List<OrderFile> delivered = new ArrayList<>();
    private LocalDate today = FIRST_DAY;
    private long ids;
    private int late;

    ArrivingOrders(Random random, Inbox inbox) {
        this.random = random;
        this.inbox = inbox;
    }

    /** The first day has three files, of which one is held back. One later day in ten has none. */
    void nextDay() throws IOException {
        boolean first = today.equals(FIRST_DAY);
        int files = first ? 3 : random.nextInt(10) == 0 ? 0 : 1 + random.nextInt(3);
        for (int i = 0; i < files; i++) {
            OrderFile file = make(today + "-" + i + ".csv", first || random.nextInt(3) == 0);
            if (first ? i == 0 : random.nextInt(5) == 0) {
                delayed.add(file);
            } else {
                deliver(file);
            }
        }
        today = today.plusDays(1);
    }

    /** Delivers each file that was held back with this probability. */
    void deliverLate(double probability) throws IOException {
        for (OrderFile file : List.copyOf(delayed)) {
            if (random.nextDouble() < probability) {
                delayed.remove(file);
                deliver(file);
                late++;
            }
        }
    }

    private void deliver(OrderFile file) throws IOException {
        inbox.put(file.name(), String.join("\n", file.lines()) + "\n", file.day());
        delivered.add(file);
    }

    private OrderFile make(String name, boolean spoiled) {
        OrderFile file = new OrderFile(name, today, new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        file.lines().add("id,day,customer,amount");
        for (int rows = 50 + random.nextInt(150), row = 0; row < rows; row++) {
            Order order = new Order(++ids, today, "c" + random.nextInt(CUSTOMERS), random.nextInt(-500, 50_000));
            if (spoiled && row % 40 == 30) {
                file.lines().add(spoil(order));
                file.bad().add(name + ":" + file.lines().size());
            } else {
                file.lines().add(order.line());
                file.good().add(order);
            }
        }
        return file;
    }

    private String spoil(Order order) {
        return switch (random.nextInt(8)) {
            case 0 -> order.line().replaceFirst("[^,]*$", "twelve");
            case 1 -> order.line().replace(order.day().toString(), "2025-02-30");
            case 2 -> order.line().replace(order.customer(), "");
            case 3 -> order.line() + "5";
            case 4 -> order.line().replaceFirst("[^,]*$", "10000000000");
            case 5 -> order.line().replace(order.customer(), "c".repeat(201));
            case 6 -> order.line().replace(order.customer(), "c\0");
            default -> order.line() + ",surplus";
        };
    }

    /** The good rows, sorted. */
    List<String> orders() {
        return delivered.stream()
                .flatMap(file -> file.good().stream())
                .map(Order::line)
                .sorted()
                .toList();
    }

    /** File and line of the bad rows, sorted. */
    List<String> rejects() {
        return delivered.stream().flatMap(file -> file.bad().stream()).sorted().toList();
    }

    /** Each customer's number of orders and their amount, sorted. */
    List<String> totals() {
        Map<String, long[]> totals = new TreeMap<>();
        for (OrderFile file : delivered) {
            for (Order order : file.good()) {
                long[] total = totals.computeIfAbsent(order.customer(), customer -> new long[2]);
                total[0]++;
                total[1] += order.cents();
            }
        }
        return totals.entrySet().stream()
                .map(total ->
                        total.getKey() + "," + total.getValue()[0] + "," + BigDecimal.valueOf(total.getValue()[1], 2))
                .sorted()
                .toList();
    }

    @Override
    public String toString() {
        return delivered.size() + " files (" + late + " late), " + orders().size() + " orders, "
                + rejects().size() + " rejects";
    }
}
