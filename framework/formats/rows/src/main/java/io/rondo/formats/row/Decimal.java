package io.rondo.formats.row;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The digits with which Avro and Parquet write the BigDecimals of a component. Without it they are 38 and 18, as in
 * Spark.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.RECORD_COMPONENT, ElementType.FIELD, ElementType.METHOD})
public @interface Decimal {
    /** The number of all digits, 1 or more. */
    int precision();

    /** The number of digits after the point, from 0 to the precision. */
    int scale();
}
