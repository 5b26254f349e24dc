package io.rondo.jdbc.read;

import io.rondo.jdbc.sql.SqlWords;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Finds out whether a row has the same key each time a query runs, since each task runs it again. It follows the key's
 * name through the select lists of the query and its views. Trying would not tell: rows that are numbered without an
 * order get the same numbers until a scan begins elsewhere.
 */
public final class KeyOrigin {
    /** From good to bad. */
    public enum Kind {
        STABLE,
        /** It may differ, as the numbers of rows do whose order has ties. One task can read it. */
        COMPUTED,
        MADE_UP;

        Kind or(Kind other) {
            return compareTo(other) >= 0 ? this : other;
        }
    }

    private static final Set<String> RANDOM = words("random rand randomblob random_bytes gen_random_bytes uuid"
            + " uuid_short sys_guid newid gen_random_uuid uuid_generate_v1 uuid_generate_v4 uuidv4 uuidv7 nextval"
            + " clock_timestamp rownum");
    private static final Set<String> NUMBERING = words("row_number ntile");
    private static final Set<String> UNSTEADY = words("over ordinality");
    private static final Set<String> CLOCK_WORDS = words("current_timestamp current_date current_time localtimestamp"
            + " localtime sysdate utc_date utc_time utc_timestamp");
    private static final Set<String> CLOCK_FUNCTIONS =
            words("now curdate curtime clock_timestamp statement_timestamp transaction_timestamp");

    /** These read the clock if they get no time, or SQLite's {@code 'now'}. */
    private static final Set<String> TIME_FUNCTIONS =
            words("date time datetime julianday unixepoch strftime unix_timestamp");

    private static final Set<String> NO_ORDER = words("select null true false asc desc");
    private static final Set<String> AFTER_LIST = words("from union except intersect where order limit )");

    /** A column of a select list, with a name by which it is known. */
    private record Item(String name, List<String> expression, List<String> statement) {}

    private final List<Item> items = new ArrayList<>();
    private final Map<String, Kind> kinds = new HashMap<>();
    private final Set<String> volatileFunctions;

    /** @param statements the query, and the definitions of its views */
    KeyOrigin(List<String> statements, Set<String> volatileFunctions) {
        this.volatileFunctions = volatileFunctions;
        statements.stream().map(SqlWords::of).forEach(this::addSelectLists);
        for (boolean changed = true; changed; ) {
            changed = false;
            for (Item item : items) {
                Kind before = kinds.getOrDefault(item.name, Kind.STABLE);
                Kind now = before.or(kindOf(item.expression, item.statement));
                changed |= now != before;
                kinds.put(item.name, now);
            }
        }
    }

    /** The relation must have been queried in the session's transaction. */
    public static KeyOrigin of(Relation relation) throws SQLException {
        List<String> statements = new ArrayList<>(List.of(relation.sql()));
        relation.catalog().addViews(relation.session(), statements);
        return new KeyOrigin(statements, relation.catalog().volatileFunctions(relation.session()));
    }

    public Kind kindOf(String expression) {
        List<String> words = SqlWords.of(expression);
        return kindOf(words, words);
    }

    private Kind kindOf(List<String> expression, List<String> statement) {
        Kind kind = Kind.STABLE;
        for (int i = 0; i < expression.size(); i++) {
            String word = expression.get(i);
            boolean called = at(expression, i + 1).equals("(");
            if ((called && RANDOM.contains(word))
                    || (called && NUMBERING.contains(word) && !isOrdered(expression, i + 1, statement))
                    || word.equals(":=")) {
                return Kind.MADE_UP;
            } else if (UNSTEADY.contains(word)
                    || readsClock(expression, i)
                    || (called && volatileFunctions.contains(plain(word)))) {
                kind = Kind.COMPUTED;
            } else if (!called && !at(expression, i + 1).equals(".")) {
                kind = kind.or(kinds.getOrDefault(plain(word), Kind.STABLE));
            }
            if (kind == Kind.MADE_UP) {
                break;
            }
        }
        return kind;
    }

    public static boolean readsClock(String expression) {
        List<String> words = SqlWords.of(expression);
        return IntStream.range(0, words.size()).anyMatch(i -> readsClock(words, i));
    }

    private static boolean readsClock(List<String> words, int index) {
        String word = words.get(index);
        if (!at(words, index + 1).equals("(")) {
            return CLOCK_WORDS.contains(word);
        } else if (TIME_FUNCTIONS.contains(word)) {
            List<String> arguments = within(words, index + 1);
            return arguments.isEmpty() || arguments.contains("'now'");
        }
        return CLOCK_WORDS.contains(word) || CLOCK_FUNCTIONS.contains(word);
    }

    /** Whether the window after a function's arguments is ordered by more than constants. */
    private static boolean isOrdered(List<String> expression, int arguments, List<String> statement) {
        int window = SqlWords.closing(expression, arguments) + 2;
        List<String> all = new ArrayList<>(
                at(expression, window).equals("(") ? within(expression, window) : List.of(at(expression, window)));
        int named = Collections.indexOfSubList(statement, List.of(at(all, 0), "as", "("));
        if (named >= 0) {
            all.addAll(0, within(statement, named + 2));
        }
        int order = Collections.indexOfSubList(all, List.of("order", "by"));
        List<String> terms = order < 0 ? List.of() : all.subList(order + 2, all.size());
        return terms.stream()
                .takeWhile(word -> !word.equals("rows") && !word.equals("range"))
                .anyMatch(word -> SqlWords.isName(word) && !NO_ORDER.contains(word));
    }

    private void addSelectLists(List<String> words) {
        for (int select = 0; select < words.size(); select++) {
            if (words.get(select).equals("select")) {
                List<String> renamed = namesFromOutside(words, select);
                int place = 0;
                for (int start = select + 1, end; ; start = end + 1, place++) {
                    end = endOfItem(words, start);
                    List<String> item = words.subList(start, end);
                    addItem(item, words);
                    if (place < renamed.size()) {
                        items.add(new Item(plain(renamed.get(place)), item, words));
                    }
                    if (!at(words, end).equals(",")) {
                        break;
                    }
                }
            }
        }
    }

    private static int endOfItem(List<String> words, int start) {
        int end = start;
        while (end < words.size() && !words.get(end).equals(",") && !AFTER_LIST.contains(words.get(end))) {
            end = words.get(end).equals("(") ? Math.min(words.size(), SqlWords.closing(words, end) + 1) : end + 1;
        }
        return end;
    }

    /** Without an alias, a column is called as its function. */
    private void addItem(List<String> item, List<String> statement) {
        if (!item.isEmpty()) {
            String last = item.get(item.size() - 1);
            items.add(new Item(plain(SqlWords.isName(last) ? last : item.get(0)), item, statement));
        }
    }

    /** The names in {@code (SELECT …) AS t (a, b)} or {@code t (a, b) AS (SELECT …)}. */
    private static List<String> namesFromOutside(List<String> words, int select) {
        boolean enclosed = at(words, select - 1).equals("(");
        int as = select - (enclosed ? 2 : 1);
        int list = -1;
        if (at(words, as).equals("as") && at(words, as - 1).equals(")")) {
            list = words.subList(0, as).lastIndexOf("(");
        } else if (enclosed) {
            int end = SqlWords.closing(words, select - 1);
            list = end + (at(words, end + 1).equals("as") ? 3 : 2);
        }
        return at(words, list).equals("(")
                ? within(words, list).stream().filter(SqlWords::isName).toList()
                : List.of();
    }

    private static List<String> within(List<String> words, int open) {
        return words.subList(open + 1, SqlWords.closing(words, open));
    }

    private static String at(List<String> words, int index) {
        return index >= 0 && index < words.size() ? words.get(index) : "";
    }

    static String plain(String word) {
        return SqlWords.name(word).toLowerCase(Locale.ROOT);
    }

    private static Set<String> words(String all) {
        return Set.of(all.split(" "));
    }
}
