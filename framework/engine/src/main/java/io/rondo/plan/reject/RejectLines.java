package io.rondo.plan.reject;

import io.rondo.api.Reject;
import io.rondo.api.io.OutputFile;
import io.rondo.api.io.OutputFormat;
import io.rondo.api.io.RecordWriter;
import io.rondo.base.text.Json;
import io.rondo.plan.format.TextValues;
import java.io.IOException;
import java.util.Objects;

/** Writes rejects as JSON, one object a line. That keeps any text of a row, and no spreadsheet evaluates it. */
public final class RejectLines implements OutputFormat<Object, Reject> {
    @Override
    public RecordWriter<Object, Reject> open(OutputFile part) {
        RecordWriter<Object, String> lines = new TextValues<Object, String>().open(part);
        return new RecordWriter<>() {
            private String file;
            private String quotedFile = "null";

            @Override
            public void write(Object key, Reject reject) throws IOException {
                if (!Objects.equals(reject.file(), file)) {
                    file = reject.file();
                    quotedFile = Json.quote(file);
                }
                lines.write(
                        null,
                        "{\"file\":" + quotedFile + ",\"line\":" + reject.line() + ",\"text\":"
                                + Json.quote(reject.text()) + ",\"column\":" + Json.quote(reject.column())
                                + ",\"reason\":" + Json.quote(reject.reason()) + "}");
            }

            @Override
            public void close() throws IOException {
                lines.close();
            }
        };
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
