package io.rondo.engine.executed.shuffle;

import io.rondo.api.codec.ByteView;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.batch.Compact;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.executed.table.Chunks;
import io.rondo.engine.executed.table.FlatRows;
import io.rondo.plan.bytes.ByteInput;
import java.util.function.UnaryOperator;

/** Gives the keys of chunks another encoding. A result is valid until the next call. For one thread. */
final class KeyRecoding implements UnaryOperator<ByteView> {
    private final Codec<Object> sent;
    private final Codec<Object> wanted;
    private final Chunks chunks;
    private final Column[] columns;
    private final Column keys = Column.ofCompact(Compact.TEXT, Column.BATCH_ROWS);
    private final ByteInput in = new ByteInput();

    KeyRecoding(FlatRows flat, Codec<Object> sent, Codec<Object> wanted) {
        this.sent = sent;
        this.wanted = wanted;
        this.chunks = new Chunks(flat.schema());
        this.columns = new Column[flat.width()];
    }

    @Override
    public ByteView apply(ByteView chunk) {
        int count = chunks.view(chunk, columns);
        Column old = columns[FlatRows.KEYS];
        keys.packed.position = 0;
        for (int row = 0; row < count; row++) {
            int start = keys.packed.position;
            wanted.write(sent.read(in.reset(old.packed.bytes, old.start(row), old.length(row))), keys.packed);
            keys.numbers[row] = Column.span(start, keys.packed.position);
        }
        Column[] changed = columns.clone();
        changed[FlatRows.KEYS] = keys;
        return chunks.encode(changed, Column.ALL_ROWS, 0, count);
    }
}
