package io.rondo.formats.json.free;

import java.math.BigDecimal;

/** A number whose spelling no class of the JDK keeps, such as {@code 1e3} or {@code -0}. As a bean it can be shuffled. */
public final class SpelledNumber extends Number {
    private static final long serialVersionUID = 1L;

    private String text = "0";

    public String getText() {
        return text;
    }

    public void setText(String text) {
        this.text = text;
    }

    @Override
    public double doubleValue() {
        return Double.parseDouble(text.replace("INF", "Infinity"));
    }

    @Override
    public float floatValue() {
        return (float) doubleValue();
    }

    @Override
    public long longValue() {
        double near = doubleValue();
        return Math.abs(near) >= 1 && Math.abs(near) < 0x1p63 ? new BigDecimal(text).longValue() : (long) near;
    }

    @Override
    public int intValue() {
        return (int) longValue();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof SpelledNumber number && text.equals(number.text);
    }

    @Override
    public int hashCode() {
        return text.hashCode();
    }

    @Override
    public String toString() {
        return text;
    }
}
