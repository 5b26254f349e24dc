package io.rondo.dfs.hadoop;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.text.CommandFailure;
import io.rondo.base.text.Json;
import io.rondo.base.text.JsonObject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.function.IntSupplier;

/**
 * The document of {@code bin/fs --json}: the entries of a table, what else the shell prints, and its end. It is written
 * while the shell runs, since a listing or a file may be larger than the heap.
 */
final class ShellDocument {
    private static final int BUFFER = 8 << 10;

    private final PrintStream out;
    private final CharsetDecoder utf8 = StandardCharsets.UTF_8.newDecoder().onMalformedInput(CodingErrorAction.REPLACE);
    private final ByteBuffer undecoded = ByteBuffer.allocate(BUFFER);
    private final ByteArrayOutputStream firstErrors = new ByteArrayOutputStream();
    private String comma = "";
    private boolean inOutput;

    ShellDocument(PrintStream out) {
        this.out = out;
    }

    /** Runs a shell, which prints to the standard streams, and returns its exit code. */
    int of(IntSupplier shell) {
        PrintStream err = System.err;
        System.setOut(stream(this::output));
        System.setErr(stream(one -> {
            err.write(one);
            if (firstErrors.size() < BUFFER) {
                firstErrors.write(one);
            }
        }));
        out.print("{\"entries\":[");
        int exit = StoreShell.FAILED;
        try {
            exit = shell.getAsInt();
            return exit;
        } finally {
            System.setOut(out);
            System.setErr(err);
            decode(true);
            out.println("\"," + end(exit).toString().substring(1));
        }
    }

    /** Adds an entry. A command that has entries prints nothing else. */
    void entry(JsonObject entry) {
        out.print(comma + entry);
        comma = ",";
    }

    private void output(int one) throws IOException {
        if (!undecoded.put((byte) one).hasRemaining()) {
            decode(false);
            if (out.checkError()) {
                throw new IOException("Standard output is closed.");
            }
        }
    }

    private void decode(boolean last) {
        if (!inOutput) {
            out.print("],\"output\":\"");
            inOutput = true;
        }
        CharBuffer text = CharBuffer.allocate(BUFFER);
        utf8.decode(undecoded.flip(), text, last);
        undecoded.compact();
        String quoted = Json.quote(text.flip().toString());
        out.append(quoted, 1, quoted.length() - 1);
    }

    private JsonObject end(int exit) {
        return switch (exit) {
            case 0 -> new JsonObject().with("state", "SUCCEEDED").with("exitCode", exit);
            case StoreShell.BAD_USE -> failure("REFUSED", exit, ErrorKind.USER, "bad-use");
            case StoreShell.NO_CLUSTER -> failure("REFUSED", exit, ErrorKind.RETRYABLE, ErrorCode.NO_CLUSTER.text());
            default -> failure("FAILED", exit, ErrorKind.USER, "file-failed");
        };
    }

    private JsonObject failure(String state, int exit, ErrorKind kind, String code) {
        String message = firstErrors
                .toString(StandardCharsets.UTF_8)
                .split("\nUsage: ", 2)[0]
                .strip();
        return CommandFailure.document(state, exit, kind, code, message);
    }

    private interface Bytes {
        void write(int one) throws IOException;
    }

    private static PrintStream stream(Bytes target) {
        OutputStream bytes = new OutputStream() {
            @Override
            public void write(int one) throws IOException {
                target.write(one);
            }
        };
        return new PrintStream(bytes, true, StandardCharsets.UTF_8);
    }
}
