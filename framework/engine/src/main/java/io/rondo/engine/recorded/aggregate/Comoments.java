package io.rondo.engine.recorded.aggregate;

import io.rondo.api.Function1;

/**
 * The state of a correlation, merged as {@link Means.Moments} are. It keeps means and not sums, so that a constant has no
 * variance at all, however its values meet.
 *
 * @param xy the sum of the products of the differences from the means; {@code xx} and {@code yy} likewise
 */
record Comoments(long count, double meanX, double meanY, double xx, double yy, double xy) {
    static Function1<Object, Object> extraction(Function1<Object, Object> ofX, Function1<Object, Object> ofY) {
        return value -> {
            Number x = (Number) ofX.apply(value);
            Number y = (Number) ofY.apply(value);
            return x == null || y == null ? null : new Comoments(1, x.doubleValue(), y.doubleValue(), 0, 0, 0);
        };
    }

    static Statistic correlation() {
        return Statistic.immutable(
                Comoments.class, Statistic.SAME, Comoments::plus, Comoments::coefficient, Double.class);
    }

    private Comoments plus(Comoments other) {
        long all = count + other.count;
        double share = (double) other.count / all;
        double weight = count * share;
        double dx = other.meanX - meanX;
        double dy = other.meanY - meanY;
        return new Comoments(
                all,
                meanX + dx * share,
                meanY + dy * share,
                xx + other.xx + dx * dx * weight,
                yy + other.yy + dy * dy * weight,
                xy + other.xy + dx * dy * weight);
    }

    private Double coefficient() {
        if (xx == 0 || yy == 0) {
            return null;
        }
        return Double.isFinite(xx) && Double.isFinite(yy)
                ? Math.max(-1, Math.min(1, xy / xx * (Math.sqrt(xx) / Math.sqrt(yy))))
                : Double.NaN;
    }
}
