package io.rondo.jdbc;

import io.rondo.api.IllegalPlan;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A JDBC URL, which may hold a password. Its {@link #toString} never does. */
record JdbcUrl(String text) {
    /** Drivers differ in what stands before their first parameter. */
    private static final Pattern PARAMETERS = Pattern.compile("(?s)[?;,(:&/][\\w.]+=.*");

    private static final Pattern BEFORE_HOST = Pattern.compile("(?s)^(jdbc:\\w+:(?://)?).*@");
    private static final Pattern PASSWORD = Pattern.compile("(?<=[?&])password=([^&]*)&?");

    JdbcUrl {
        if (!text.matches("(?s)jdbc:\\w+:.*")) {
            throw new IllegalPlan(
                    "The database's URL is no JDBC URL. Write it like jdbc:postgresql://host/name?user=ann.");
        }
        if (text.matches("(?s)jdbc:postgresql:([^=]*@|[^?]*=).*")) { // the driver would log such a URL
            throw new IllegalPlan("PostgreSQL takes user and password as parameters:"
                    + " jdbc:postgresql://host/name?user=ann&password=…");
        }
    }

    boolean isPostgres() {
        return text.startsWith("jdbc:postgresql:");
    }

    /** PostgreSQL's driver logs URLs, so it gets the password separately. */
    String forDriver() {
        return isPostgres() ? PASSWORD.matcher(text).replaceAll("") : text;
    }

    /** The password that {@link #forDriver} leaves out, or null. */
    String password() {
        Matcher found = PASSWORD.matcher(text);
        try {
            return isPostgres() && found.find() ? URLDecoder.decode(found.group(1), StandardCharsets.UTF_8) : null;
        } catch (IllegalArgumentException quotesThePassword) {
            throw new IllegalPlan("The password in the URL is not encoded. Write %25 for a percent sign.");
        }
    }

    /** A driver's message without the URL's parameters. */
    String hiddenIn(String message) {
        return String.valueOf(message).replace(forDriver(), toString());
    }

    @Override
    public String toString() {
        return BEFORE_HOST.matcher(PARAMETERS.matcher(text).replaceFirst("")).replaceFirst("$1");
    }
}
