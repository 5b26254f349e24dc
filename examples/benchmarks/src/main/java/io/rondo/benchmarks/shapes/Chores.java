package io.rondo.benchmarks.shapes;

import static io.rondo.api.Aggregates.count;
import static io.rondo.api.Aggregates.countDistinct;
import static io.rondo.api.Aggregates.max;
import static io.rondo.api.Aggregates.mean;
import static io.rondo.api.Aggregates.min;
import static io.rondo.api.Aggregates.sum;

import io.rondo.api.Args;
import io.rondo.api.Dataset;
import io.rondo.api.IllegalPlan;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.formats.Json;
import io.rondo.formats.Parquet;
import io.rondo.formats.row.Decimal;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.List;

/** Eight jobs of the kinds that run every night. */
public final class Chores implements Program {
    private static final LocalDate LAST_WEEK = LocalDate.of(2025, 12, 25);
    private static final Duration PAUSE = Duration.ofMinutes(30);
    private static final int ROUNDS = 5;

    @Override
    public void define(Plan plan, Args args) {
        String in = args.get(1);
        Dataset<?, ? extends Record> answer = switch (args.get(0)) {
            case "1" -> topics(plan.read(Json.rows(in + "/messages-*.json", Message.class)));
            case "2" -> longestActive(plan.read(Json.rows(in + "/messages-*.json.gz", Message.class)));
            case "3" -> balances(plan.read(Parquet.rows(in + "/bookings.parquet", Booking.class)));
            case "4" ->
                plan.read(Parquet.rows(in + "/members.parquet", Member.class))
                        .groupBy(Member::id)
                        .top(1, Member::changed);
            case "5" -> visits(plan.read(Parquet.rows(in + "/clicks.parquet", Click.class)));
            case "6" ->
                pageRank(plan.read(Parquet.rows(in + "/links.parquet", Link.class))
                        .keyBy(Link::origin));
            case "7" ->
                plan.read(Parquet.rows(in + "/sales", DailySale.class))
                        .filter(sale -> !sale.sold().isBefore(LAST_WEEK))
                        .groupBy(DailySale::shelf)
                        .aggregate(countDistinct(DailySale::buyer))
                        .mapWithKey(Buyers::new);
            case "8" ->
                recentBuyers(plan.read(Parquet.rows(in + "/sales.parquet", Sale.class)), LAST_WEEK.atStartOfDay());
            default -> throw new IllegalPlan("The queries are 1 to 8, not " + args.get(0) + ".");
        };
        answer.write(Parquet.rows(args.get(2)));
    }

    record Change(String action, String topic) {}

    record Message(String sender, long micros, Change change) {}

    record Topic(String name, long messages, long senders) {}

    private static Dataset<?, Topic> topics(Dataset<Long, Message> messages) {
        var all = count();
        var senders = countDistinct(Message::sender);
        return messages.filter(message -> message.change().action().equals("add"))
                .groupBy(message -> message.change().topic())
                .aggregate(List.of(all, senders), (name, of) -> new Topic(name, of.get(all), of.get(senders)));
    }

    record Activity(String sender, long span) {}

    record Standing(long span, String sender) {}

    private static Dataset<?, Activity> longestActive(Dataset<Long, Message> messages) {
        return messages.filter(message -> message.change().equals(new Change("add", "post")))
                .groupBy(Message::sender)
                .aggregate(max(Message::micros), min(Message::micros), (last, first) -> last - first)
                .mapWithKey(Activity::new)
                .top(3, activity -> new Standing(activity.span(), activity.sender()));
    }

    record Booking(long id, long account, String currency, BigDecimal net, BigDecimal rate, BigDecimal fee) {}

    record Ledger(long account, String currency) {}

    record Balance(
            long account,
            String currency,
            @Decimal(precision = 38, scale = 2) BigDecimal net,
            @Decimal(precision = 38, scale = 6) BigDecimal tax,
            @Decimal(precision = 38, scale = 2) BigDecimal fees,
            double mean) {}

    private static Dataset<?, Balance> balances(Dataset<Long, Booking> bookings) {
        var net = sum(Booking::net);
        var tax = sum((Booking booking) -> booking.net().multiply(booking.rate()));
        var fees = sum(Booking::fee);
        var mean = mean(Booking::net);
        return bookings.groupBy(booking -> new Ledger(booking.account(), booking.currency()))
                .aggregate(
                        List.of(net, tax, fees, mean),
                        (ledger, of) -> new Balance(
                                ledger.account(),
                                ledger.currency(),
                                of.get(net),
                                of.get(tax),
                                of.get(fees),
                                of.get(mean)));
    }

    record Member(
            long id,
            LocalDateTime changed,
            String name,
            String mail,
            String phone,
            String street,
            String town,
            String region,
            String state,
            LocalDate joined,
            int visits,
            long miles,
            double credit,
            Double rating,
            boolean verified,
            String channel) {}

    record Click(String visitor, LocalDateTime moment) {}

    record Visit(String visitor, LocalDateTime begin, LocalDateTime end, long clicks) {}

    private static Dataset<?, Visit> visits(Dataset<Long, Click> clicks) {
        var begin = min(Click::moment);
        var end = max(Click::moment);
        var all = count();
        return clicks.groupBy(Click::visitor)
                .sortedBy(Click::moment)
                .splitWhen((earlier, later) -> !earlier.moment().plus(PAUSE).isAfter(later.moment()))
                .aggregate(
                        List.of(begin, end, all),
                        (visitor, of) -> new Visit(visitor, of.get(begin), of.get(end), of.get(all)));
    }

    record Link(long origin, long target) {}

    record Ranked(long page, double weight) {}

    record Source(long degree, double weight) {}

    private static Dataset<?, Ranked> pageRank(Dataset<Long, Link> links) {
        Dataset<Long, Long> degrees = links.byKey().count();
        Dataset<Long, Source> sources = degrees.map(degree -> new Source(degree, 1));
        for (int round = 0; round < ROUNDS; round++) {
            Dataset<Long, Double> received = links.join(
                            sources, (link, source) -> new Ranked(link.target(), source.weight() / source.degree()))
                    .groupBy(Ranked::page)
                    .aggregate(sum(Ranked::weight));
            sources = degrees.leftJoin(
                    received, (degree, weight) -> new Source(degree, weight == null ? 0.15 : 0.15 + 0.85 * weight));
        }
        return sources.mapWithKey((page, source) -> new Ranked(page, source.weight()));
    }

    record Sale(long id, LocalDateTime moment, String shelf, long buyer, double price) {}

    record DailySale(long id, LocalDate sold, String shelf, long buyer, double price) {}

    record Buyers(String shelf, long buyers) {}

    private static Dataset<?, Buyers> recentBuyers(Dataset<Long, Sale> sales, LocalDateTime since) {
        return sales.filter(sale -> !sale.moment().isBefore(since))
                .groupBy(Sale::shelf)
                .aggregate(countDistinct(Sale::buyer))
                .mapWithKey(Buyers::new);
    }
}
