package io.rondo.examples.load;

import io.rondo.api.Args;
import io.rondo.api.IllegalPlan;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Range;
import io.rondo.api.Text;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.SplittableRandom;

/** Makes a day's CSV file for {@link Load}: a thousand orders, of which two are bad. */
public final class SampleOrders implements Program {
    private static final int ORDERS = 1000;
    private static final int BAD_EVERY = 500;
    private static final List<String> CUSTOMERS = List.of("ann", "bob", "chen", "dana", "emil");

    @Override
    public void define(Plan plan, Args args) {
        LocalDate day = day(args.get(0));
        plan.read(Range.of(ORDERS + 1, 1))
                .mapWithKey((line, nothing) -> line == 0 ? "id,day,customer,amount" : order(day, line))
                .write(Text.values(args.get(1)));
    }

    private static String order(LocalDate day, long line) {
        long id = day.toEpochDay() * ORDERS + line;
        var random = new SplittableRandom(id);
        String customer = CUSTOMERS.get(random.nextInt(CUSTOMERS.size()));
        Object amount = line % BAD_EVERY == 0 ? "twelve" : BigDecimal.valueOf(random.nextInt(100, 20_000), 2);
        return id + "," + day + "," + customer + "," + amount;
    }

    private static LocalDate day(String word) {
        try {
            return LocalDate.parse(word);
        } catch (DateTimeParseException e) {
            throw new IllegalPlan("Write the day like 2025-03-01, not " + word + ".", e);
        }
    }
}
