package io.rondo.tests.jdbc;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.AnnotationBasedArgumentsProvider;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.ArgumentsSource;
import org.junit.jupiter.params.support.ParameterDeclarations;

/**
 * Runs a test for each kind of database in the enum that its parameter has. SQLite needs no server, so {@code ./mvnw
 * verify} and the gate run only that kind, unless the test has the tag {@code smoke}. Elsewhere, all kinds run.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@ParameterizedTest(allowZeroInvocations = true)
@ArgumentsSource(OnDatabases.Kinds.class)
@interface OnDatabases {
    /** The names of the kinds; empty for all. */
    String[] value() default {};

    String[] except() default {};

    final class Kinds extends AnnotationBasedArgumentsProvider<OnDatabases> {
        @Override
        protected Stream<Arguments> provideArguments(
                ParameterDeclarations parameters, ExtensionContext context, OnDatabases on) {
            Class<?> type = parameters.getFirst().orElseThrow().getParameterType();
            List<?> all = List.of(type.getEnumConstants());
            List<?> named = on.value().length == 0 ? all : constants(all, on.value());
            List<?> excepted = constants(all, on.except());
            boolean servers = context.getTags().contains("smoke")
                    || Boolean.parseBoolean(System.getProperty("rondo.test.servers", "true"));
            return named.stream()
                    .filter(kind -> !excepted.contains(kind))
                    .filter(kind -> servers || kind.toString().equals("SQLITE"))
                    .map(Arguments::of);
        }

        private static List<?> constants(List<?> all, String[] names) {
            return Stream.of(names)
                    .map(name -> all.stream()
                            .filter(kind -> kind.toString().equals(name))
                            .findFirst()
                            .orElseThrow(() -> new IllegalArgumentException(name + " is none of " + all)))
                    .toList();
        }
    }
}
