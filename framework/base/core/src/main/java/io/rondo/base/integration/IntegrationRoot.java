package io.rondo.base.integration;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a package right below {@code io.rondo} as an integration's, so that the layers below need not name it. A job gets
 * the classes in and below it from Rondo, even if its jars have a copy. Unlike {@code integration.properties}, the mark is
 * also found on an application's class path.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.PACKAGE)
public @interface IntegrationRoot {
    /** The subpackages that stand between the engine and the user's code. Their frames tell the user nothing. */
    String[] callers() default {};
}
