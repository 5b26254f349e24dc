package io.rondo.command;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;

/** The exit codes of commands; scripts rely on them. */
public enum ExitCode {
    SUCCEEDED(0),
    FAILED(1),
    BAD_USE(2),
    NO_CLUSTER(3);

    private final int number;

    ExitCode(int number) {
        this.number = number;
    }

    public int number() {
        return number;
    }

    /** The exit code for an error before there was a job. */
    public static ExitCode of(RondoException e) {
        if (e.is(ErrorCode.NO_CLUSTER)
                || e.is(ErrorCode.UNREACHABLE)
                || e.is(ErrorCode.STORE_UNREACHABLE)
                || e.code().equals("coordination-unreachable")) {
            return NO_CLUSTER;
        }
        return e.kind() == ErrorKind.USER ? BAD_USE : FAILED;
    }
}
