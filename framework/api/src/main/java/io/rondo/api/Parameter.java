package io.rondo.api;

import io.rondo.plan.args.TrackedWords;
import java.lang.invoke.MethodType;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/** A named parameter of a program, which is given as {@code --name=value}. */
final class Parameter<T> {
    /** @param expected completes "must be" */
    private record Syntax(String placeholder, String expected, Function<String, Object> parser) {}

    private final String option;
    private final Class<T> type;
    private final Syntax syntax;

    @SuppressWarnings("unchecked") // int.class is a Class<Integer>
    Parameter(String name, Class<T> type) {
        if (!name.matches("[A-Za-z][\\w.-]*")) {
            throw new IllegalPlan("A parameter cannot be named " + name
                    + ". Begin with a letter, and use letters, digits and hyphens.");
        }
        this.option = "--" + name;
        this.type = (Class<T>) MethodType.methodType(type).wrap().returnType();
        this.syntax = syntaxOf(this.type);
    }

    private static Syntax syntaxOf(Class<?> type) {
        if (type.isEnum()) {
            return oneOf(type.getEnumConstants());
        }
        return switch (type.getName()) {
            case "java.lang.String" -> new Syntax("TEXT", "text", text -> text);
            case "java.lang.Boolean" -> oneOf(true, false);
            case "java.lang.Integer" -> new Syntax("N", "a whole number that fits an int", Integer::valueOf);
            case "java.lang.Long" -> new Syntax("N", "a whole number", Long::valueOf);
            case "java.lang.Double" -> new Syntax("NUMBER", "a number", text -> new BigDecimal(text).doubleValue());
            case "java.math.BigDecimal" -> new Syntax("NUMBER", "a number", BigDecimal::new);
            case "java.time.LocalDate" -> new Syntax("DATE", "a date such as 2026-01-31", LocalDate::parse);
            case "java.time.YearMonth" -> new Syntax("MONTH", "a month such as 2026-01", YearMonth::parse);
            case "java.time.Instant" -> new Syntax("TIME", "a time such as 2026-01-31T12:00:00Z", Instant::parse);
            case "java.time.Duration" -> new Syntax("DURATION", "a duration such as PT15M", Duration::parse);
            case "java.time.ZoneId" -> new Syntax("ZONE", "a time zone such as Europe/Oslo", ZoneId::of);
            default ->
                throw new IllegalPlan("A parameter cannot be a " + type.getName() + ". Take a String, and convert it.");
        };
    }

    private static Syntax oneOf(Object... values) {
        List<String> names = Arrays.stream(values)
                .map(value -> value instanceof Enum<?> constant ? constant.name() : value.toString())
                .toList();
        return new Syntax(String.join("|", names), "one of " + String.join(", ", names), text -> {
            String name = names.contains(text)
                    ? text
                    : names.stream()
                            .filter(text::equalsIgnoreCase)
                            .findFirst()
                            .orElseThrow(IllegalArgumentException::new);
            return values[names.indexOf(name)];
        });
    }

    /** The words, which do not count as used by being looked at. */
    static List<String> untracked(List<String> words) {
        return words instanceof TrackedWords tracked ? tracked.untracked() : words;
    }

    /** Empty if the parameter is neither given nor required. */
    Optional<T> in(List<String> words, boolean required) {
        String form = option + "=" + syntax.placeholder;
        String own = required ? form : "[" + form + "]";
        String usage = words instanceof TrackedWords tracked ? tracked.declare(own) : own;
        List<String> all = untracked(words);
        List<String> given = IntStream.range(0, all.size())
                .filter(i -> all.get(i).equals(option) || all.get(i).startsWith(option + "="))
                .mapToObj(words::get)
                .toList();
        if (given.size() > 1) {
            throw refusal("is given more than once", usage);
        } else if (given.isEmpty() && required) {
            throw refusal("is missing", usage);
        }
        return given.stream().findFirst().map(word -> parse(word, usage));
    }

    private T parse(String word, String usage) {
        if (word.equals(option) && type != Boolean.class) {
            throw refusal("needs an equals sign and a value", usage);
        }
        String text = word.equals(option) ? "true" : word.substring(option.length() + 1);
        try {
            return type.cast(syntax.parser.apply(text));
        } catch (IllegalArgumentException | DateTimeException e) {
            throw refusal("must be " + syntax.expected + ", not \"" + text + "\"", usage);
        }
    }

    private IllegalPlan refusal(String problem, String usage) {
        return new IllegalPlan("The parameter " + option + " " + problem + ". Usage: " + usage + ".");
    }
}
