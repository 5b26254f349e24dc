package io.rondo.jdbc;

import io.rondo.api.IllegalPlan;
import io.rondo.engine.planned.io.Passwords;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A JDBC URL, which may hold a password. Its {@link #toString} never does. */
record JdbcUrl(String text) {
    /** Drivers differ in what stands before their first parameter. */
    private static final Pattern PARAMETERS = Pattern.compile("(?s)[?;,(:&/][\\w.]+=.*");

    private static final Pattern BEFORE_HOST = Pattern.compile("(?s)^(jdbc:[\\w-]+:(?://)?).*@");
    private static final Pattern PASSWORD = Pattern.compile("(?<=[?&])((?:ssl)?password)=([^&]*)&?");
    private static final Pattern OWN_SCHEMA = Pattern.compile("[?&]rondoSchema=([^&]*)");

    JdbcUrl {
        if (Dialect.of(text) == Dialect.SQLITE && OWN_SCHEMA.matcher(text).find()) {
            throw new IllegalPlan(
                    "SQLite has no schemas, and stages rows in a file of their own. Leave rondoSchema out of the URL.");
        }
        if (!text.matches("(?s)jdbc:[\\w-]+:.*")) {
            throw new IllegalPlan(
                    "The database's URL is no JDBC URL. Write it like jdbc:postgresql://host/name?user=ann.");
        }
        if (text.matches("(?s)jdbc:postgresql:([^=]*@|[^?]*=).*")) { // the driver would log such a URL
            throw new IllegalPlan("PostgreSQL takes user and password as parameters:"
                    + " jdbc:postgresql://host/name?user=ann&password=…");
        }
        if (text.matches("(?s)jdbc:mariadb:(\\w+:)?//[^/=]*:[^=]*@.*")) { // the driver would show it as a bad port
            throw new IllegalPlan(
                    "MariaDB takes user and password as parameters: jdbc:mariadb://host/name?user=ann&password=…");
        }
    }

    Dialect dialect() {
        return Dialect.of(text);
    }

    boolean isPostgres() {
        return dialect() == Dialect.POSTGRES;
    }

    /** The schema that the parameter {@code rondoSchema} gives to Rondo's own tables. Drivers ignore that parameter. */
    Optional<String> ownSchema() {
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
    String quoted(String name) {
        if (name.isEmpty() || name.contains("\0") || name.contains("\\") && !isPostgres()) {
            throw new IllegalPlan("The name '" + name + "' cannot be quoted for " + this
                    + ": it must not be empty or have a NUL, and only in PostgreSQL may it have a backslash.");
        }
        String quote = dialect() == Dialect.MARIADB ? "`" : "\"";
        return quote + name.replace(quote, quote + quote) + quote;
    }

    /** PostgreSQL's driver logs URLs, so it gets passwords separately. */
    String forDriver() {
        return isPostgres() ? PASSWORD.matcher(text).replaceAll("") : text;
    }

    /** The parameters that {@link #forDriver} leaves out: {@code password} and {@code sslpassword}. */
    Map<String, String> passwords() {
        Map<String, String> passwords = new HashMap<>();
        try {
            for (Matcher found = PASSWORD.matcher(text); isPostgres() && found.find(); ) {
                passwords.put(found.group(1), URLDecoder.decode(found.group(2), StandardCharsets.UTF_8));
            }
            return passwords;
        } catch (IllegalArgumentException quotesThePassword) {
            throw new IllegalPlan("The password in the URL is not encoded. Write %25 for a percent sign.");
        }
    }

    /**
     * A URL of PostgreSQL in one spelling, without passwords. Names are not looked up, since each step of a commit must
     * find the same URLs equal.
     */
    String canonical() {
        String[] parts = forDriver().substring("jdbc:postgresql:".length()).split("\\?", 2);
        String place = parts[0].startsWith("//") ? parts[0].substring(2) : "localhost/" + parts[0];
        int path = place.indexOf('/') + 1;
        Map<String, String> parameters = new TreeMap<>(); // the driver takes the last of equal names
        Stream.of(parts)
                .skip(1)
                .flatMap(query -> Stream.of(query.split("&")))
                .filter(parameter -> !parameter.isEmpty())
                .forEach(parameter -> parameters.put(parameter.split("=", 2)[0], parameter));
        return place.substring(0, path).toLowerCase(Locale.ROOT).replaceAll(":5432(?=[,/])", "") + place.substring(path)
                + "?" + String.join("&", parameters.values());
    }

    /** Tells ways into a database apart, and stays the same when a password changes. */
    String withoutPassword() {
        return PASSWORD.matcher(text).replaceAll("").replaceFirst("[?&]$", "");
    }

    /** A driver's message without the URL's parameters. */
    String hiddenIn(String message) {
        return Passwords.hiddenIn(String.valueOf(message).replace(forDriver(), toString()));
    }

    @Override
    public String toString() {
        return BEFORE_HOST.matcher(PARAMETERS.matcher(text).replaceFirst("")).replaceFirst("$1");
    }
}
