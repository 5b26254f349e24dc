package io.rondo.cli;

import io.rondo.base.text.JsonObject;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.LogProtocol.LogEnd;
import io.rondo.jobmaster.client.protocol.LogProtocol.LogPiece;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Prints pieces of attempts' logs as whole lines, so that those of different attempts do not run into each other. */
final class LogPrinter {
    private final PrintStream out;
    private final Form form;
    private final Map<AttemptId, ByteArrayOutputStream> begun = new TreeMap<>();

    enum Form {
        /** The text alone. */
        PLAIN,
        /** Each line behind the name of its attempt. */
        NAMED,
        /** An object for each line. */
        JSON
    }

    LogPrinter(PrintStream out, Form form) {
        this.out = out;
        this.form = form;
    }

    void print(LogPiece piece) {
        if (form == Form.PLAIN) {
            out.writeBytes(piece.bytes());
            return;
        }
        ByteArrayOutputStream line =
                Objects.requireNonNullElseGet(begun.remove(piece.attempt()), ByteArrayOutputStream::new);
        String name = piece.attempt().name();
        StringBuilder text = new StringBuilder();
        for (byte b : piece.bytes()) {
            if (b == '\n') {
                text.append(format(name, line));
                line.reset();
            } else {
                line.write(b);
            }
        }
        if (line.size() > 0 && piece.end() == LogEnd.NONE) {
            begun.put(piece.attempt(), line);
        } else if (line.size() > 0) {
            text.append(format(name, line));
        }
        out.print(text);
    }

    /** Prints the lines that have not ended. */
    void finish() {
        begun.forEach((attempt, line) -> out.print(format(attempt.name(), line)));
        out.flush();
    }

    /** True once a program such as {@code head} has read enough. */
    boolean readerIsGone() {
        return out.checkError();
    }

    private String format(String attempt, ByteArrayOutputStream bytes) {
        String line = bytes.toString(StandardCharsets.UTF_8);
        return form == Form.JSON
                ? new JsonObject().with("attempt", attempt).with("line", line) + "\n"
                : attempt + " | " + line + "\n";
    }
}
