package io.rondo.base.error;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/**
 * What Rondo knows to lose, change or expose data, although a user can mean it. Such a finding fails the job unless the user accepts its code,
 * with {@code --accept} or {@code rondo.accept}. Scripts name the codes, so a constant must not be renamed.
 */
public enum Finding {
    /** A task's {@code close} releases a static field, which other tasks may still need. */
    CLOSES_STATIC_FIELD,
    /** A step has a thread that may emit. If it does, the job fails in any case. */
    EMITTED_ELSEWHERE,
    /** Files that belong to an input are gone, or its {@code _SUCCESS} does not list them. */
    FILES_NOT_READ,
    /** Row-level security applies to a table that the job reads. */
    HIDDEN_ROWS,
    /** The other side of a join, or a lookup, has only its new rows. */
    INCREMENTAL_JOIN,
    /** A position was stored for a table of another schema or catalog. */
    POSITION_OF_OTHER_SCHEMA,
    /** An incremental input is a standby, which does not show the open transactions of its primary. */
    READS_STANDBY,
    /** A table has got rows that its position has passed. */
    ROWS_BELOW_POSITION,
    /** Rows that have the position's value would be added to an output again. */
    ROWS_READ_TWICE,
    /** A table has changed during the job, and no snapshot hides that. */
    SOURCE_CHANGED,
    /** All rows of an input, or all for a table, are rejects. */
    INPUT_ALL_BAD,
    /** A mirror that keeps deleted rows has to replace a table that has some. */
    KEPT_ROWS_LOST,
    /** A program's mirror has more rows than its source. */
    MIRROR_KEEPS_ROWS,
    /** A result depends on state of which several tasks would each have a part. */
    STATE_ACROSS_TASKS,
    /** A target has the contents of an input file already. */
    LOADED_BEFORE,
    /** A target has rows of an input that the job's position does not count as read. */
    POSITION_LOST,
    /** A target lacks all rows that the job's position counts as read. */
    TARGET_EMPTIED,
    /** A step needs to know its records' files, which it would lose on their way into one task. */
    FILES_LOST,
    /** The job's code reads a variable, a property or the like that its tasks will not have. */
    TASKS_LACK_VALUE,
    /** A {@code limit} takes the first records after a step that has thrown their order away. */
    LOST_ORDER,
    /** A {@code compareTo}, {@code equals} or {@code ==} of the program does not hold across a shuffle. */
    IGNORED_COMPARISON,
    /** A value would not come out of a shuffle, a branch or an output as it went in. */
    CHANGED_VALUE,
    /** A record of {@code Text.table} takes several lines. */
    LINE_BREAK,
    /** An output is in a store that ends with the command. */
    VANISHING_OUTPUT,
    /** A step holds another value in a task than at the submitter. */
    DEFINE_DIFFERS,
    /** The code uses the default time zone and adds to a target, whose rows may be in the submitter's zone or in the workers'. */
    ZONE_AMBIGUOUS,
    /** Files without rows would take the place of a target's rows. */
    REPLACED_BY_NOTHING,
    /** A copy's source lacks columns of its target, whose values would be lost or go to another column. */
    OTHER_COLUMNS,
    /** An incremental job would replace a partition, whose rows it does not read again. */
    LATE_ROWS,
    /** A job replaces a partition in one output, and would leave its old rows in another. */
    STALE_PARTITION,
    /** An input directory holds a job's output beside its own files. */
    INPUT_HOLDS_OUTPUT,
    /** A password would lie in a cluster's journal, or show on a task's command line. */
    PASSWORD_EXPOSED,
    ;

    /** The code of the error, and the word for {@code --accept}, such as {@code input-all-bad}. */
    public String code() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public static Optional<Finding> withCode(String code) {
        return Arrays.stream(values())
                .filter(finding -> finding.code().equals(code))
                .findFirst();
    }

    /** The error of a job that has not accepted this finding. */
    public RondoException error(String message) {
        return RondoException.user(code(), message + " If you mean this, give --accept " + code() + ".");
    }
}
