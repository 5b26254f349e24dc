import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.formats.Parquet;
import io.rondo.iceberg.Iceberg;
import java.math.BigDecimal;
import java.time.LocalDate;

/** Rondo's side of the benchmark {@code upsert}: {@code URL WAREHOUSE CHANGES}. */
public final class UpsertOrders implements Program {
    record Order(long id, int customer, LocalDate day, BigDecimal amount, String note) {}

    @Override
    public void define(Plan plan, Args args) {
        Iceberg lake = Iceberg.jdbc(args.get(0), args.get(1)).name("lake");
        plan.read(Parquet.rows(args.get(2), Order.class))
                .write(lake.table("shop.orders").upsert(Order.class, "id"));
    }
}
