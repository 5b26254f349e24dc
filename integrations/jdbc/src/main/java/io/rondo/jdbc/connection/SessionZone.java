package io.rondo.jdbc.connection;

import io.rondo.jdbc.sql.SqlType;
import io.rondo.jdbc.sql.SqlWords;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** The time zones that a session can be in. A database may keep one only until its transaction ends. */
public enum SessionZone {
    /** That of Rondo's values, and of the SQL in a program. */
    UTC,
    /** That in which the database's clients begin. */
    DATABASE,
    /** The same, unless the user has a zone of its own. */
    USER;

    private static final Set<String> PLAIN_WORDS =
            Set.of("and", "or", "not", "in", "between", "like", "is", "null", "true", "false", "date");

    /** The types whose values are shown in the session's zone. */
    private static final Pattern ZONED_TYPE = Pattern.compile(".* with time zone|tstz.*|timestamp");

    private static final Pattern TIME_WITH_OFFSET = Pattern.compile(":\\d\\d(\\.\\d+)?[+-]\\d");

    public void set(Session session) throws SQLException {
        session.dialect().setZone(session, this);
    }

    /** False only if the condition compares literals and columns without a zone, and calls no function. */
    public static boolean mayAffect(String condition, Map<String, SqlType> columns) {
        for (String word : SqlWords.of(condition)) {
            List<String> types = columns.keySet().stream()
                    .filter(SqlWords.name(word)::equalsIgnoreCase)
                    .map(column -> columns.get(column).name())
                    .toList();
            if (types.isEmpty()
                    ? SqlWords.isName(word) && !PLAIN_WORDS.contains(word)
                    : types.stream().anyMatch(ZONED_TYPE.asMatchPredicate())) {
                return true;
            }
        }
        return TIME_WITH_OFFSET.matcher(condition).find();
    }
}
