package io.rondo.plan.reject;

import io.rondo.api.Reject;
import io.rondo.api.io.OutputFile;
import io.rondo.api.io.OutputFormat;
import io.rondo.api.io.RecordWriter;
import io.rondo.base.text.Json;
import io.rondo.plan.format.TextValues;
import java.io.IOException;

/** Writes rejects as JSON, one object a line. That keeps any text of a row, and no spreadsheet evaluates it. */
public final class RejectLines implements OutputFormat<Object, Reject> {
    @Override
    public RecordWriter<Object, Reject> open(OutputFile file) {
        RecordWriter<Object, String> lines = new TextValues<Object, String>().open(file);
        return new RecordWriter<>() {
            @Override
            public void write(Object key, Reject reject) throws IOException {
                lines.write(
                        null,
                        "{\"file\":" + Json.quote(reject.file()) + ",\"line\":" + reject.line() + ",\"text\":"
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
