package io.rondo.engine.recorded.reject;

import io.rondo.api.Reject;
import io.rondo.api.io.OutputFile;
import io.rondo.api.io.OutputFormat;
import io.rondo.api.io.RecordWriter;
import io.rondo.base.text.Json;
import io.rondo.plan.bytes.ByteOutput;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** Writes rejects as JSON, one object a line. That keeps any text of a row, and no spreadsheet evaluates it. */
public final class RejectLines implements OutputFormat<Object, Reject> {
    @Override
    public RecordWriter<Object, Reject> open(OutputFile part) {
        return new Lines(part);
    }

    /** Works on bytes: one task writes all rejects at the job's end, mostly before its code is compiled well. */
    private static final class Lines implements RecordWriter<Object, Reject> {
        private static final int FLUSH_BYTES = 1 << 16;
        private static final byte[] FILE = utf8("{\"file\":");
        private static final byte[] LINE = utf8(",\"line\":");
        private static final byte[] TEXT = utf8(",\"text\":");
        private static final byte[] COLUMN = utf8(",\"column\":");
        private static final byte[] REASON = utf8(",\"reason\":");
        private static final byte[] END = utf8("}\n");
        private static final byte[] NULL = utf8("null");

        private final OutputFile part;
        private final ByteOutput out = new ByteOutput(1024);

        Lines(OutputFile part) {
            this.part = part;
        }

        /** A byte of the input that was not UTF-8 becomes a question mark. Others' readers refuse its escape. */
        private static byte[] utf8(String text) {
            return text.getBytes(StandardCharsets.UTF_8);
        }

        @Override
        public void write(Object key, Reject reject) throws IOException {
            member(FILE, reject.file());
            add(LINE);
            add(utf8(String.valueOf(reject.line())));
            member(TEXT, reject.text());
            member(COLUMN, reject.column());
            member(REASON, reject.reason());
            add(END);
            if (out.position >= FLUSH_BYTES) {
                flush();
            }
        }

        private void member(byte[] name, String value) {
            add(name);
            if (value == null) {
                add(NULL);
                return;
            }
            out.writeByte('"');
            byte[] bytes = utf8(value);
            int copied = 0;
            for (int at = 0; at < bytes.length; at++) {
                char each = (char) bytes[at];
                if (Json.needsEscape(each)) {
                    out.write(bytes, copied, at - copied);
                    add(utf8(Json.escape(each)));
                    copied = at + 1;
                }
            }
            out.write(bytes, copied, bytes.length - copied);
            out.writeByte('"');
        }

        private void add(byte[] bytes) {
            out.write(bytes, 0, bytes.length);
        }

        private void flush() throws IOException {
            part.write(out.bytes, 0, out.position);
            out.position = 0;
        }

        @Override
        public void close() throws IOException {
            try (part) {
                if (out.position > 0) {
                    flush();
                }
            }
        }
    }

    @Override
    public String name() {
        return "rejects";
    }

    @Override
    public String suffix() {
        return ".json";
    }

    @Override
    public boolean text() {
        return true;
    }
}
