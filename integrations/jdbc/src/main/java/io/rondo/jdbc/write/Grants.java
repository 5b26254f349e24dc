package io.rondo.jdbc.write;

import java.util.List;

/** The rights that a load needs, and the statements by which an administrator gives them. */
public final class Grants {
    public static final List<String> ALL_ON_ROWS = List.of("SELECT", "INSERT", "UPDATE", "DELETE");

    private Grants() {}

    static List<String> neededFor(LoadRules mode) {
        if (mode.key().isEmpty()) {
            return mode.replaced().isEmpty() ? List.of("INSERT") : List.of("SELECT", "INSERT", "DELETE");
        }
        return mode.mark().isEmpty() && mode.replaced().isEmpty() ? List.of("SELECT", "INSERT", "UPDATE") : ALL_ON_ROWS;
    }

    public static String statement(List<String> rights, String object, String user) {
        return "GRANT " + String.join(", ", rights) + " ON " + object + " TO " + user;
    }
}
