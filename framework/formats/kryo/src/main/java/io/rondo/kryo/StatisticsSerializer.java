package io.rondo.kryo;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.Serializer;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import java.util.DoubleSummaryStatistics;
import java.util.IntSummaryStatistics;
import java.util.LongSummaryStatistics;
import java.util.Set;

/** Writes the JDK's summary statistics as their count, minimum, maximum and sum. */
final class StatisticsSerializer extends Serializer<Object> {
    static final Set<Class<?>> TYPES =
            Set.of(IntSummaryStatistics.class, LongSummaryStatistics.class, DoubleSummaryStatistics.class);

    @Override
    public void write(Kryo kryo, Output output, Object value) {
        if (value instanceof IntSummaryStatistics ints) {
            output.writeLongs(new long[] {ints.getCount(), ints.getMin(), ints.getMax(), ints.getSum()}, 0, 4);
        } else if (value instanceof LongSummaryStatistics longs) {
            output.writeLongs(new long[] {longs.getCount(), longs.getMin(), longs.getMax(), longs.getSum()}, 0, 4);
        } else {
            DoubleSummaryStatistics doubles = (DoubleSummaryStatistics) value;
            output.writeLong(doubles.getCount());
            output.writeDoubles(new double[] {doubles.getMin(), doubles.getMax(), doubles.getSum()}, 0, 3);
        }
    }

    @Override
    public Object read(Kryo kryo, Input input, Class<?> type) {
        long count = input.readLong();
        if (type == IntSummaryStatistics.class) {
            return new IntSummaryStatistics(count, (int) input.readLong(), (int) input.readLong(), input.readLong());
        } else if (type == LongSummaryStatistics.class) {
            return new LongSummaryStatistics(count, input.readLong(), input.readLong(), input.readLong());
        }
        return new DoubleSummaryStatistics(count, input.readDouble(), input.readDouble(), input.readDouble());
    }
}
