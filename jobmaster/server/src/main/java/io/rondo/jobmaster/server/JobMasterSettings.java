package io.rondo.jobmaster.server;

import io.rondo.base.config.SettingKey;
import io.rondo.base.config.Settings;
import io.rondo.base.rpc.Address;
import java.time.Duration;
import java.util.OptionalInt;

/**
 * Settings of a jobmaster candidate.
 *
 * @param keepJobs limit for finished jobs in memory that are not yet in the history
 * @param history how long jobs stay in the history
 * @param historyJobs how many of the jobs that this master has written stay there, if it is the only one ever
 */
public record JobMasterSettings(
        String id,
        Address bind,
        String host,
        int maxAttempts,
        Duration workerTimeout,
        int keepJobs,
        Duration history,
        OptionalInt historyJobs) {
    /** Settings with any number of jobs in the history. */
    public JobMasterSettings(
            String id,
            Address bind,
            String host,
            int maxAttempts,
            Duration workerTimeout,
            int keepJobs,
            Duration history) {
        this(id, bind, host, maxAttempts, workerTimeout, keepJobs, history, OptionalInt.empty());
    }

    public JobMasterSettings withHistoryJobs(int jobs) {
        return new JobMasterSettings(
                id, bind, host, maxAttempts, workerTimeout, keepJobs, history, OptionalInt.of(jobs));
    }

    public static JobMasterSettings of(Settings settings, String id, Address bind, String host) {
        return new JobMasterSettings(
                id,
                bind,
                host,
                settings.number(SettingKey.MAX_ATTEMPTS),
                settings.duration(SettingKey.WORKER_TIMEOUT),
                settings.number(SettingKey.KEEP_JOBS),
                settings.duration(SettingKey.HISTORY));
    }
}
