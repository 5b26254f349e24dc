package io.rondo.worker.attempt;

import io.rondo.base.text.Excerpt;

/**
 * Where in its input an attempt is, for error messages. It is updated for every record, so the text is made only on
 * request.
 */
public final class InputPosition {
    private static final int MAX = 200;

    private String uri;
    private long offset;
    private Object key;
    private Object failedKey;
    private long changes;
    private boolean inBytes = true;

    /** Says that offsets are those of a source, which has no bytes. */
    void ofSource() {
        inBytes = false;
    }

    void record(String inputUri, long byteOffset) {
        changes++;
        uri = inputUri;
        offset = byteOffset;
    }

    void group(Object groupKey) {
        changes++;
        key = groupKey;
    }

    /**
     * Names a key in place of the position, from now on. The first call counts, since it comes from the failed step.
     */
    void failedAt(Object recordKey) {
        failedKey = failedKey == null ? recordKey : failedKey;
    }

    /** How often the position has changed. */
    long changes() {
        return changes;
    }

    /** Clears the position, since the attempt is outside of a record or group. */
    void clear() {
        uri = null;
        key = null;
    }

    @Override
    public String toString() {
        if (failedKey != null) {
            return "the join of key " + shortened(failedKey);
        }
        if (uri != null) {
            return "input " + uri + (inBytes ? ", record at byte offset " : ", record ") + offset;
        }
        return key == null ? "" : "the group of key " + shortened(key);
    }

    /** A user's {@code toString} may fail too, and must not hide the original failure. */
    private static String shortened(Object key) {
        String text;
        try {
            text = String.valueOf(key);
        } catch (Throwable e) {
            text = "of class " + key.getClass().getName();
        }
        return Excerpt.shortened(text, MAX);
    }
}
