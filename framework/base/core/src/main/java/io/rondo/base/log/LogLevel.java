package io.rondo.base.log;

/** How urgent a line is, the least first. */
public enum LogLevel {
    TRACE,
    DEBUG,
    INFO,
    WARN,
    ERROR,
    /** No line has this level, so a logger with it says nothing. */
    OFF
}
