package io.rondo.base.text;

import java.util.LinkedHashMap;
import java.util.Map;

/** Collects the fields of a JSON object in their order. The values are those that {@link Json#of} takes. */
public final class JsonObject {
    private final Map<String, Object> fields = new LinkedHashMap<>();

    /** Adds a field, and returns this object. */
    public JsonObject with(String name, Object value) {
        fields.put(name, value);
        return this;
    }

    /** Adds all fields of another object, and returns this one. */
    public JsonObject withAll(JsonObject other) {
        fields.putAll(other.fields);
        return this;
    }

    Map<String, Object> fields() {
        return fields;
    }

    /** One line of JSON. */
    @Override
    public String toString() {
        return Json.of(fields);
    }
}
