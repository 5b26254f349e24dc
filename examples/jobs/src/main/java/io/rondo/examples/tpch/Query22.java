package io.rondo.examples.tpch;

import static io.rondo.api.Aggregates.count;
import static io.rondo.api.Aggregates.mean;
import static io.rondo.api.Aggregates.sum;

import io.rondo.api.Dataset;
import io.rondo.formats.row.Column;
import java.util.List;
import java.util.Set;

/** Global sales opportunity: customers in seven countries who have a balance above the mean, and no orders. */
final class Query22 {
    private Query22() {}

    record Account(long customer, String countryCode, double balance) {}

    record Row(
            @Column("cntrycode") String countryCode,
            @Column("numcust") long customers,
            @Column("totacctbal") double balance) {}

    static Dataset<?, Row> of(Tables tables) {
        Set<String> codes = Set.of("13", "31", "23", "29", "30", "18", "17");
        var accounts = tables.customers()
                .map(customer -> new Account(customer.key(), customer.phone().substring(0, 2), customer.balance()))
                .filter(account -> account.balance() > 0 && codes.contains(account.countryCode()));
        var meanBalance = accounts.aggregate(mean(Account::balance)).lookup();
        var customers = count();
        var balance = sum(Account::balance);
        return accounts.filter(account -> account.balance() > meanBalance.get(null))
                .antiJoin(tables.orders(), Account::customer, Order::customer)
                .groupBy(Account::countryCode)
                .aggregate(
                        List.of(customers, balance),
                        (code, group) -> new Row(code, group.get(customers), group.get(balance)))
                .sorted();
    }
}
