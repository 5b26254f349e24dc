package io.rondo.jobmaster.client.profile;

/**
 * One reason for a job's duration.
 *
 * @param millis an estimate of how much of the job's time it accounts for at most
 * @param evidence what was measured, in sentences
 * @param advice what to change
 * @param stage the name of the stage that it is about, or empty
 */
public record Finding(Cause cause, long millis, String evidence, String advice, String stage) {
    /** The reasons that are recognised. Their names are part of the JSON of {@code bin/jobs why}. */
    public enum Cause {
        SLOW_WORKER("A slow worker"),
        LARGE_PARTITION("A large partition"),
        LARGE_SPLIT("A large split"),
        SLOW_TASK("A slow task"),
        SMALL_FILES("Many small files"),
        TINY_TASKS("Many tiny tasks"),
        SPILLING("Spilling to disk"),
        WAITING_FOR_SLOTS("Waiting for slots"),
        WASTED_ATTEMPTS("Failed or lost attempts"),
        SLOW_COMMIT("A slow commit"),
        UNREACHABLE_WORKER("A worker that tasks could not reach"),
        IDLE_CORES("Idle cores"),
        STUCK_STAGE("A stage without a finished task"),
        LOST_WORKER("A lost worker");

        private final String title;

        Cause(String title) {
            this.title = title;
        }

        public String title() {
            return title;
        }
    }
}
