package io.rondo.engine.planned.io;

import io.rondo.base.config.SettingKey;
import io.rondo.base.config.Settings;
import io.rondo.plan.format.RecordLimit;
import java.util.Map;

/** Takes the {@link RecordLimit} from a job's settings. */
public final class RecordLimits {
    private RecordLimits() {}

    /** Applies the limit to the calling thread until the result is closed. */
    public static RecordLimit.Use use(Map<String, String> jobSettings) {
        SettingKey key = SettingKey.MAX_RECORD_SIZE;
        return RecordLimit.of(Settings.ofJob(key, jobSettings).bytes(key)).use();
    }
}
