package io.rondo.engine.recorded.reject;

import io.rondo.base.config.SettingKey;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** What may fail a job that could go on, as {@code rondo.fail-on} lists it. */
public enum FailOn {
    BAD_FILE,
    NOTHING_NEW;

    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** @param settings those of a job */
    public boolean isIn(Map<String, String> settings) {
        String words = settings.getOrDefault(SettingKey.FAIL_ON.key(), SettingKey.FAIL_ON.defaultValue());
        return List.of(words.split(",", -1)).contains(word());
    }
}
