package io.rondo.formats.row;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.time.temporal.ChronoUnit;

/** Says more about the column of a record's component, or of a property: on its field, getter or setter. */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.RECORD_COMPONENT, ElementType.FIELD, ElementType.METHOD})
public @interface Column {
    /** The name of the column, if it is not that of the component. */
    String value() default "";

    /**
     * Whether an input may lack the column, as files do that are older than it. The component is then null. A table that
     * is written must have the column all the same, or the job is refused.
     */
    boolean optional() default false;

    /**
     * The form in which inputs have the values as text. Of outputs, only CSV uses it: for the decimal mark,
     * or in full with {@code CsvOptions.withPatterns()}.
     *
     * <p>For a date or time, it has the letters of {@link java.time.format.DateTimeFormatter}, as in {@code d/M/yyyy
     * H:mm}. Names are English, {@code yy} is a year from 2000, and ISO 8601 is still read.
     *
     * <p>For a number, it is {@code #,##0.00} or {@code #.##0,00}, and gives a reader the decimal mark, not the number of digits.
     * Text around it, as in {@code $#,##0.00}, is dropped from the values. The form of negative numbers may follow a
     * semicolon, as in {@code #,##0.00;(#,##0.00)}.
     */
    String pattern() default "";

    /**
     * What a number counts, from NANOS to DAYS: for a date or timestamp since 1970 in UTC, or for a Duration. The default
     * stands for none.
     */
    ChronoUnit unit() default ChronoUnit.FOREVER;

    /**
     * Whether a text makes a bad row if reading it as a number would change it: a code such as {@code 01234}, {@code
     * +4930} or {@code 12E3}, or more digits than a double has. {@code rondo show} sets this where it has seen only some rows.
     */
    boolean strict() default false;
}
