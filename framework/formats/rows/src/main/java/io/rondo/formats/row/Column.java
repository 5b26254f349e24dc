package io.rondo.formats.row;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Says more about the column of a record's component. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface Column {
    /** The name of the column, if it is not that of the component. */
    String value() default "";

    /** Whether an input may lack the column, as files do that are older than it. The component is then null. */
    boolean optional() default false;
}
