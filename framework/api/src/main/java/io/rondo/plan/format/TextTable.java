package io.rondo.plan.format;

import io.rondo.api.io.OutputFile;
import io.rondo.api.io.OutputFormat;
import io.rondo.api.io.RecordWriter;

/** Writes lines {@code key TAB value}. If key or value is null, the line has only the other and no tab.
 * A record with a key must fit one line, or its writer throws {@link LineBreak}. */
public final class TextTable<K, V> implements OutputFormat<K, V> {
    @Override
    public RecordWriter<K, V> open(OutputFile file) {
        return new BufferedRecordWriter<>(file) {
            private boolean broken;

            @Override
            void put(K key, V value, BufferedBytes buffer) {
                if (key == null) {
                    if (value != null) {
                        buffer.text(value);
                    }
                    buffer.writeByte('\n');
                    return;
                }
                buffer.beginLine();
                buffer.text(key);
                if (value != null) {
                    buffer.writeByte('\t');
                    buffer.text(value);
                }
                if (!buffer.endLine() && !broken) {
                    broken = true;
                    throw new LineBreak();
                }
            }
        };
    }

    @Override
    public String name() {
        return "text-table";
    }

    @Override
    public boolean takesViews() {
        return true;
    }

    @Override
    public boolean text() {
        return true;
    }
}
