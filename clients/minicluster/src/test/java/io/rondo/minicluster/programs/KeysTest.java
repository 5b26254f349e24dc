package io.rondo.minicluster.programs;

import static io.rondo.api.Aggregates.countDistinct;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Dataset;
import io.rondo.api.Function1;
import io.rondo.api.IllegalPlan;
import io.rondo.api.SortOrder;
import io.rondo.api.Text;
import io.rondo.api.codec.ValueCodec;
import io.rondo.api.local.LocalJobRunner;
import io.rondo.formats.Csv;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Currency;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Pairs, lists and classes with a registered codec are keys and values. Public, since its codec must be. */
public class KeysTest {
    @TempDir
    Path directory;

    private String path;

    record Row(String shop, Integer day, Currency currency) {}

    record Both<A, B>(A first, B second) {}

    static class Wallet {
        Currency main;
        List<Currency> others;
    }

    /** Named in the resources. */
    public static final class CurrencyCodec implements ValueCodec<Currency, String> {
        @Override
        public String encode(Currency value) {
            return value.getCurrencyCode();
        }

        @Override
        public Currency decode(String stored) {
            return Currency.getInstance(stored);
        }
    }

    static class Money {
        final BigDecimal amount;

        Money(BigDecimal amount) {
            this.amount = amount;
        }
    }

    static final class Debt extends Money {
        Debt(BigDecimal amount) {
            super(amount);
        }
    }

    static final class Gift extends Money {
        Gift() {
            super(BigDecimal.ONE);
        }
    }

    static class Account {
        Debt debt;
        Gift gift;
    }

    /** Named in the resources. It forgets that a gift is one. */
    public static final class MoneyCodec implements ValueCodec<Money, BigDecimal> {
        @Override
        public BigDecimal encode(Money value) {
            return value.amount;
        }

        @Override
        public Money decode(BigDecimal stored) {
            return stored.signum() < 0 ? new Debt(stored) : new Money(stored);
        }
    }

    @BeforeEach
    void writeRows() throws IOException {
        path = Files.writeString(
                        directory.resolve("rows.csv"),
                        "shop,day,currency\nb,10,USD\na,9,EUR\nb,10,EUR\nab,-1,CHF\na,10,EUR\n")
                .toString();
    }

    private List<String> inOrder(Function<Dataset<Long, Row>, Dataset<?, ?>> steps) throws Exception {
        return LocalJobRunner.run(
                        (plan, args) -> steps.apply(plan.read(Csv.rows(path, Row.class)))
                                .write(Text.values("out")),
                        2)
                .text("main")
                .lines()
                .toList();
    }

    private List<String> sorted(Function<Dataset<Long, Row>, Dataset<?, ?>> steps) throws Exception {
        return inOrder(steps).stream().sorted().toList();
    }

    private static List<String> typed(Row row) {
        return List.of(row.shop.split(""));
    }

    @Test
    void groupsFollowEquals() throws Exception {
        assertEquals(
                List.of("[a, 10] 1", "[a, 9] 1", "[ab, -1] 1", "[b, 10] 2"),
                sorted(rows ->
                        rows.groupBy(row -> List.of(row.shop, row.day)).count().mapWithKey((key, n) -> key + " " + n)));
        assertEquals(
                List.of("a=10", "a=9", "ab=-1", "b=10"),
                sorted(rows -> rows.map(row -> Map.entry(row.shop, row.day)).distinct()));
        assertEquals(
                List.of("1", "1", "1", "2"),
                sorted(rows ->
                        rows.groupBy(row -> new Both<>(row.shop, row.day)).count()));
        assertEquals(List.of("4"), sorted(rows -> rows.aggregate(countDistinct(row -> List.of(row.shop, row.day)))));
    }

    @Test
    void elementsOfAllKindsAreEqualExactlyIfJavaSaysSo() throws Exception {
        List<List<?>> keys = List.of(
                List.of(),
                List.of(""),
                List.of("", ""),
                Arrays.asList((Object) null),
                List.of(1),
                List.of(1L),
                List.of("1"),
                new LinkedList<>(List.of(1)),
                List.of(List.of(1)),
                List.of(new ArrayList<>(List.of(1))),
                List.of("a\0", "b"),
                List.of("a", "\0b"),
                List.of(0.0),
                List.of(-0.0),
                List.of(DayOfWeek.MONDAY),
                List.of(new Both<>(1, null)),
                List.of(Set.of(1, 2)),
                List.of(new TreeSet<>(Set.of(2, 1))),
                List.of(Map.entry(1, 2)),
                List.of(List.of(1, 2)),
                List.of(Optional.empty()),
                List.of(Currency.getInstance("EUR")));
        Integer[] all = IntStream.range(0, keys.size()).boxed().toArray(Integer[]::new);

        assertEquals(
                keys.stream()
                        .distinct()
                        .map(key -> keys.indexOf(key) + " " + 5 * Collections.frequency(keys, key))
                        .sorted()
                        .toList(),
                sorted(rows -> rows.flatMap(row -> all)
                        .groupBy(i -> keys.get(i))
                        .count()
                        .mapWithKey((key, n) -> keys.indexOf(key) + " " + n)));
    }

    @Test
    void listsAndPairsSortByTheirElements() throws Exception {
        List<String> order = List.of("a9", "a10", "ab-1", "b10", "b10");
        assertEquals(
                order,
                inOrder(rows -> rows.sortedBy(row -> List.of(row.shop, row.day)).map(row -> row.shop + row.day)));
        assertEquals(
                order,
                inOrder(rows ->
                        rows.keyBy(row -> Map.entry(row.shop, row.day)).sorted().map(row -> row.shop + row.day)));
        assertEquals(
                List.of("b", "b", "ab", "a", "a"),
                inOrder(rows -> rows.sortedByDescending(KeysTest::typed).map(Row::shop)));
        assertEquals(
                List.of("a", "a", "ab", "b", "b"),
                inOrder(rows -> rows.keyBy(KeysTest::typed).sorted().map(Row::shop)));
        assertEquals(
                List.of("a", "a", "ab", "b", "b"),
                inOrder(rows -> rows.groupBy(row -> 0)
                        .sortedBy(KeysTest::typed)
                        .records()
                        .map(Row::shop)));
        assertEquals(
                List.of("9"),
                inOrder(rows ->
                        rows.bottom(1, row -> new Both<>(row.shop, row.day)).map(Row::day)));
    }

    @Test
    void listsAreTermsOfAnOrder() throws Exception {
        List<String> order = List.of("a", "a", "ab", "b", "b");
        assertEquals(
                order,
                inOrder(rows -> rows.orderBy(SortOrder.asc(KeysTest::typed)).map(Row::shop)));
        assertEquals(order, inOrder(rows -> rows.sortedBy(KeysTest::typed).rowNumber((row, n) -> row.shop)));
    }

    @Test
    void joinsMatchListsUnlessOnlyOneSideNamesItsTypes() throws Exception {
        assertEquals(
                7,
                sorted(rows -> rows.join(
                                rows,
                                one -> List.of(one.shop, one.day),
                                other -> List.of(other.shop, other.day),
                                (one, other) -> one.shop))
                        .size());
        String refusal = assertThrows(
                        IllegalPlan.class,
                        () -> sorted(rows ->
                                rows.join(rows, KeysTest::typed, other -> List.of(other.shop), (one, other) -> 1)))
                .getMessage();
        assertTrue(refusal.contains("not java.util.List<java.lang.String> and java.util.List<?>"), refusal);
    }

    @Test
    void anElementThatCannotBeAKeyFailsWithItsClass() {
        String failure = assertThrows(
                        Exception.class,
                        () -> sorted(rows ->
                                rows.groupBy(row -> List.of(new Wallet())).count()))
                .getMessage();
        assertTrue(failure.contains("Wallet cannot be a key"), failure);
        failure = assertThrows(Exception.class, () -> sorted(rows -> rows.sortedBy(row -> List.of(Set.of(1)))))
                .getMessage();
        assertTrue(failure.contains("java.util.Set, which has no order"), failure);
    }

    @Test
    void aRegisteredCodecMakesAKeyAValueAndAColumn() throws Exception {
        assertEquals(
                List.of("CHF 1", "EUR 3", "USD 1"),
                inOrder(rows -> rows.groupBy(Row::currency).count().sorted().mapWithKey((key, n) -> key + " " + n)));
        assertEquals(
                List.of("CHF[CHF]"),
                inOrder(rows -> rows.filter(row -> row.day < 0)
                        .map(row -> {
                            Wallet wallet = new Wallet();
                            wallet.main = row.currency;
                            wallet.others = List.of(row.currency);
                            return wallet;
                        })
                        .sortedBy(wallet -> wallet.main)
                        .map(wallet -> wallet.main + "" + wallet.others)));
        assertEquals(
                Files.readString(Path.of(path)).lines().toList(),
                LocalJobRunner.run(
                                (plan, args) ->
                                        plan.read(Csv.rows(path, Row.class)).write(Csv.rows("out")),
                                1)
                        .text("main")
                        .lines()
                        .toList());
    }

    @Test
    void decimalsInAStoredFormAreEqualByValueAndKeepTheirScale() throws Exception {
        assertEquals(
                List.of("-1.00", "10.00", "9.00"),
                sorted(rows -> rows.map(row -> new Money(new BigDecimal(row.day + ".00")))
                        .distinct()
                        .map(money -> money.amount)));
        assertEquals(
                1,
                sorted(rows -> rows.map(row -> new Money(BigDecimal.TEN.setScale(row.shop.length())))
                                .distinct()
                                .map(money -> money.amount))
                        .size());
    }

    private List<String> shuffledAccounts(boolean withGift) throws Exception {
        return sorted(rows -> rows.filter(row -> row.day < 0)
                .map(row -> {
                    Account account = new Account();
                    account.debt = new Debt(BigDecimal.valueOf(row.day));
                    account.gift = withGift ? new Gift() : null;
                    return account;
                })
                .sortedBy(account -> 0)
                .map(account -> account.debt.amount));
    }

    @Test
    void aSubclassInABeanComesBackFromTheCodecOrFails() throws Exception {
        assertEquals(List.of("-1"), shuffledAccounts(false));
        String failure =
                assertThrows(Exception.class, () -> shuffledAccounts(true)).getMessage();
        assertTrue(failure.contains("Gift does not come back from the codec of"), failure);
    }

    private static Map.Entry<String, Integer> entry(Row row) {
        return new AbstractMap.SimpleEntry<>(row.shop, row.day);
    }

    @Test
    void eachBranchMayChangeItsCopyOfAnEntry() throws Exception {
        assertEquals(List.of("-1", "-1", "-1"), sorted(rows -> {
            var entries = rows.filter(row -> row.day < 0).map(KeysTest::entry);
            return entries.map(entry -> entry.setValue(1))
                    .union(entries.map(entry -> entry.setValue(2)))
                    .union(entries.sortedBy(entry -> 0).map(entry -> entry.setValue(3)));
        }));
    }

    private static Map.Entry<String, Wallet> owned(Row row) {
        return Map.entry(row.shop, new Wallet());
    }

    @Test
    void theCopyOfAnEntryKeepsItsClassAndHasItsOwnBean() throws Exception {
        Function1<Map.Entry<String, Wallet>, String> fill = entry -> {
            String seen = entry.getClass().getName() + " " + entry.getValue().others;
            entry.getValue().others = List.of();
            return seen;
        };
        assertEquals(Collections.nCopies(2, Map.entry(0, 0).getClass().getName() + " null"), sorted(rows -> {
            var entries = rows.filter(row -> row.day < 0).map(KeysTest::owned);
            return entries.map(fill).union(entries.map(fill));
        }));
    }

    @Test
    void aFailedCheckShowsTheFieldsOfABean() {
        String failure = assertThrows(
                        Exception.class,
                        () -> sorted(rows -> rows.map(row -> {
                                    Account account = new Account();
                                    account.debt = new Debt(BigDecimal.valueOf(-1));
                                    return account;
                                })
                                .check("there is no debt", account -> account.debt == null)
                                .map(account -> 0)))
                .getMessage();
        assertTrue(failure.contains("has failed for Account[debt=Debt[amount=-1], gift=null]."), failure);
    }
}
