package io.rondo.base.error;

import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The codes of errors that the engine itself reacts to. Other codes are only for people and their programs. Codes are
 * sent and stored as text, so a constant must not be renamed.
 */
public enum ErrorCode {
    ACCESS_DENIED,
    BAD_ATTRIBUTES,
    BAD_CHUNK_TOKEN,
    BAD_FILTER,
    BAD_PATH,
    CHUNK_LOST,
    DEADLINE_EXCEEDED,
    DECIDED_OTHERWISE,
    DIRECTORY_NOT_EMPTY,
    FOLDER_UNUSABLE,
    FILE_NOT_ON_WORKER,
    HANDSHAKE_FAILED,
    IS_A_DIRECTORY,
    JOURNAL_LOST,
    JOURNAL_UNREADABLE,
    KILLED,
    LAYOUT_CHANGED,
    NAME_QUOTA_EXCEEDED,
    NO_CLUSTER,
    NO_SESSION,
    NO_SPACE,
    NO_SUCH_JOB,
    NO_SUCH_METHOD,
    NO_SUCH_PATH,
    NOT_A_DIRECTORY,
    NOT_AUTHENTICATED,
    NOT_LEADER,
    NOT_SET_ASIDE,
    OUT_OF_MEMORY,
    OUTCOME_UNKNOWN,
    PATH_EXISTS,
    SPACE_QUOTA_EXCEEDED,
    STORE_UNREACHABLE,
    SUSPENDED,
    TASK_PROCESS_EXITED,
    TASK_TIMEOUT,
    /** A source or sink says that the job cannot run, so the task is not repeated. */
    CONNECTOR_REFUSED,
    /** A line, row or value is above its limit, so the task is not repeated. */
    INPUT_RECORD_TOO_LARGE,
    /** A lookup does not fit in the heap, so the task is not repeated. */
    LOOKUP_TOO_LARGE,
    /** A task names too many directories, or one with too long a name, so it is not repeated. */
    DIRECTORY_REFUSED,
    /** A class that is declared stateless has emitted in its cleanup, so the task is not repeated. */
    EMITTED_IN_CLEANUP,
    /** A warning is a failure, as the user has asked, so the task is not repeated. */
    WARNING,
    /** Another process has recovered a run without a cluster, so the run's steps are not repeated. */
    RUN_TAKEN_OVER,
    /** Another job holds an output, so a run with an id waits. */
    OUTPUT_RESERVED,
    UNREACHABLE,
    VIEW_UNREADABLE,
    WRONG_CLUSTER,
    WRONG_VERSION,
    /** All other codes. */
    OTHER;

    private static final Map<String, ErrorCode> BY_TEXT =
            Arrays.stream(values()).collect(Collectors.toMap(ErrorCode::text, code -> code));

    private final String text = name().toLowerCase(Locale.ROOT).replace('_', '-');

    /** Finds a code by its text. Returns {@link #OTHER} if the engine does not react to it. */
    public static ErrorCode of(String text) {
        return BY_TEXT.getOrDefault(text, OTHER);
    }

    /** The code as it is sent, such as {@code not-leader}. */
    public String text() {
        return text;
    }
}
