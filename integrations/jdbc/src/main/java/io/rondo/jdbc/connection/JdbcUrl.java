package io.rondo.jdbc.connection;

import io.rondo.api.IllegalPlan;
import io.rondo.engine.planned.io.Passwords;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A JDBC URL, which may hold a password. Its {@link #toString} never does. */
public record JdbcUrl(String text, Dialect dialect) {
    /** Drivers differ in what stands before their first parameter. */
    private static final Pattern PARAMETERS = Pattern.compile("(?s)[?;,(:&/][\\w.]+=.*");

    private static final Pattern BEFORE_HOST = Pattern.compile("(?s)^(jdbc:[\\w-]+:(?://)?).*@");
    public static final Pattern PASSWORD = Pattern.compile("(?<=[?&])((?:ssl)?password)=([^&]*)&?");
    public static final Pattern OWN_SCHEMA = Pattern.compile("[?&]rondoSchema=([^&]*)");

    public JdbcUrl {

        if (!text.matches("(?s)jdbc:[\\w-]+:.*")) {
            throw new IllegalPlan(
                    "The database's URL is no JDBC URL. Write it like jdbc:postgresql://host/name?user=ann.");
        }
        dialect.check(text);
    }

    /** The schema that the parameter {@code rondoSchema} gives to Rondo's own tables. Drivers ignore that parameter. */
    public Optional<String> ownSchema() {
        Matcher parameter = OWN_SCHEMA.matcher(text);
        try {
            return parameter.find()
                    ? Optional.of(URLDecoder.decode(parameter.group(1), StandardCharsets.UTF_8))
                    : Optional.empty();
        } catch (IllegalArgumentException e) {
            throw new IllegalPlan("The rondoSchema of the URL is not encoded. Write %25 for a percent sign.", e);
        }
    }

    /** One identifier in this database's quotes. Some databases take a backslash within them for an escape. */
    public String quoted(String name) {
        if (name.isEmpty() || name.contains("\0") || name.contains("\\") && !dialect.allowsBackslashInNames()) {
            throw new IllegalPlan("The name '" + name + "' cannot be quoted for " + this
                    + ": it must not be empty or have a NUL, and only in PostgreSQL may it have a backslash.");
        }
        String quote = dialect.quote();
        return quote + name.replace(quote, quote + quote) + quote;
    }

    public String forDriver() {
        return dialect.forDriver(text);
    }

    /** Tells ways into a database apart, and stays the same when a password changes. */
    String withoutPassword() {
        return PASSWORD.matcher(text).replaceAll("").replaceFirst("[?&]$", "");
    }

    /** A driver's message without the URL's parameters. */
    public String hiddenIn(String message) {
        return Passwords.hiddenIn(String.valueOf(message).replace(forDriver(), toString()));
    }

    @Override
    public String toString() {
        return BEFORE_HOST.matcher(PARAMETERS.matcher(text).replaceFirst("")).replaceFirst("$1");
    }
}
