package io.rondo.formats.preview;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * For each column of a sample, the first value of each form. Texts that differ only in their digits have one form, so a rare
 * spelling shows among many usual ones. It serves Rondo's own modules, and is no part of the API.
 */
public final class Examples {
    private static final int MAX_FORMS = 50;

    /** All longer texts have one form, which bounds the memory. */
    private static final int MAX_CHARS = 1000;

    private final Map<String, Map<Integer, Object>> columns = new HashMap<>();
    private final Set<String> withNulls = new HashSet<>();
    private boolean partial;
    private boolean empty;

    void add(String column, Object value) {
        Map<Integer, Object> forms = columns.computeIfAbsent(column, first -> new LinkedHashMap<>());
        if (value == null) {
            withNulls.add(column);
        } else if (forms.size() < roomFor(value)) {
            forms.putIfAbsent(formOf(value), value);
        }
    }

    /** The nulls and escapes of a database's export count even in a column of free text, which soon has all its forms. */
    private static int roomFor(Object value) {
        if (value.equals("NULL") || value.equals("\\N")) {
            return Integer.MAX_VALUE;
        }
        return value instanceof String text && text.indexOf('\\') >= 0 ? 2 * MAX_FORMS : MAX_FORMS;
    }

    private static int formOf(Object value) {
        if (!(value instanceof String text) || text.length() > MAX_CHARS) {
            return value.getClass().getName().hashCode();
        }
        int form = 0;
        for (int i = 0; i < text.length(); i++) {
            char each = text.charAt(i);
            form = 31 * form + (each >= '0' && each <= '9' ? '0' : each);
        }
        return form;
    }

    /** Takes the examples of the columns that this has not seen. */
    public void addColumnsOf(Examples other) {
        other.columns.forEach(columns::putIfAbsent);
    }

    void setExtent(long rows, boolean partial) {
        this.partial = partial;
        this.empty = rows == 0 && !partial;
    }

    /** Whether the files are known to have no row, not even a bad one. */
    public boolean isEmpty() {
        return empty;
    }

    /** Whether the files have rows beyond the sample. */
    public boolean isPartial() {
        return partial;
    }

    /** Texts, and from JSON also numbers, booleans, lists and maps. None for a format that declares its types. */
    public List<Object> of(String column) {
        return List.copyOf(columns.getOrDefault(column, Map.of()).values());
    }

    public boolean hasNull(String column) {
        return withNulls.contains(column);
    }

    public List<String> textsOf(String column) {
        return of(column).stream()
                .filter(String.class::isInstance)
                .map(String.class::cast)
                .toList();
    }
}
