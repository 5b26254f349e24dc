package io.rondo.engine.recorded;

import io.rondo.api.Function1;
import io.rondo.api.SortOrder;
import io.rondo.api.codec.Descending;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.codec.Codecs;
import io.rondo.engine.data.codec.DataType;
import io.rondo.engine.data.codec.Orders;
import io.rondo.engine.data.codec.ResultTypes;
import io.rondo.engine.recorded.graph.Form;
import io.rondo.plan.bytes.ByteOutput;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A {@link SortOrder} as a function to sort by. For each term it writes a byte that places null, and the result as the
 * component of a key, which is a prefix of no other. For one thread.
 */
@SuppressWarnings("serial") // functions are never serialized
final class OrderRanks implements Function1<Object, OrderRanks.Rank> {
    private static final long serialVersionUID = 1L;
    private static final String VERB = "orderBy";

    private final List<SortOrder.Term<Object>> terms;
    private final List<Codec<Object>> codecs = new ArrayList<>();
    private final ByteOutput out = new ByteOutput(64);

    record Rank(byte[] bytes) {
        /** A failure after the sort names its key. */
        @Override
        public String toString() {
            return "(" + VERB + ")";
        }
    }

    private record Up<T>(T result) {}

    private record Down<T>(@Descending T result) {}

    @SuppressWarnings("unchecked") // the API's signatures have checked the type of the values
    OrderRanks(SortOrder<?> order) {
        Refusals.requireArgument(order, VERB);
        this.terms = ((SortOrder<Object>) order).terms();
        for (SortOrder.Term<Object> term : terms) {
            DataType type = ResultTypes.of(term.of(), VERB);
            Orders.codec(type, VERB);
            codecs.add(Codecs.sortKey(new DataType(term.descending() ? Down.class : Up.class, List.of(type))));
        }
    }

    /** The user's functions to which a function to sort by gives the values. */
    static List<Form.Reader> readersOf(Object rank) {
        return Form.readersOf(
                rank instanceof OrderRanks ranks
                        ? ranks.terms.stream().map(SortOrder.Term::of).toList()
                        : List.of(rank));
    }

    @Override
    public Rank apply(Object value) throws Exception {
        out.position = 0;
        for (int i = 0; i < terms.size(); i++) {
            SortOrder.Term<Object> term = terms.get(i);
            Object result = term.of().apply(value);
            out.writeByte((result == null) == term.nullsLast() ? 2 : 1);
            if (result != null) {
                codecs.get(i).write(term.descending() ? new Down<>(result) : new Up<>(result), out);
            }
        }
        return new Rank(Arrays.copyOf(out.bytes, out.position));
    }
}
