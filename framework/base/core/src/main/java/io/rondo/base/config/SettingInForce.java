package io.rondo.base.config;

import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * The value of a setting in some process or job. The key may be one of another version.
 *
 * @param origin {@link #DEFAULT}, the path of a file, or words such as "command line"
 */
public record SettingInForce(String key, String value, String origin) {
    public static final String DEFAULT = "default";

    public SettingInForce {
        key = Objects.requireNonNullElse(key, "");
        value = Objects.requireNonNullElse(value, "");
        origin = Objects.requireNonNullElse(origin, "");
    }

    /** An object that is equal for all spellings of the value, such as {@code 2m} and {@code 120s}. */
    public Object meaning() {
        for (SettingKey known : SettingKey.values()) {
            if (known.key().equals(key) && known.rule().allows(value)) {
                return known == SettingKey.CLUSTER || known == SettingKey.ZOOKEEPER
                        ? Set.copyOf(List.of(value.split("\\s*,\\s*|(?=/)")))
                        : known.rule().type().parse(value);
            }
        }
        return value;
    }
}
