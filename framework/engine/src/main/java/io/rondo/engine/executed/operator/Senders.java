package io.rondo.engine.executed.operator;

import io.rondo.api.Emitter;
import io.rondo.api.codec.ByteView;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.shuffle.ShuffleShape;
import io.rondo.engine.executed.shuffle.GroupingSender;
import io.rondo.engine.executed.shuffle.RowSender;
import io.rondo.engine.executed.table.Chunks;
import io.rondo.engine.executed.table.FlatRows;
import io.rondo.engine.executed.table.Scatter;
import io.rondo.engine.executed.table.Schema;
import io.rondo.engine.planned.physical.Shuffle;
import io.rondo.engine.recorded.graph.Action;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Makes the operators that cut rows into the chunks of a sorted shuffle, and the one that sends any chunks. */
final class Senders {
    private static final long MAX_BLOCK_BYTES = 64 << 20;

    private Senders() {}

    /** Its consumers, if it has any, are told the weight of each partition. */
    static Operator send(OperatorContext context) {
        Scatter.Buckets buckets = context.host().send(context.shuffle());
        SentWeights sent = SentWeights.of(context).orElse(null);
        int ofPartition = context.shuffle().buckets();
        return new ObjectOperator() {
            @Override
            public void finish() {
                if (sent != null) {
                    context.objects().emit(sent.encode(), 0.0);
                }
            }

            @Override
            public void emit(Object bucket, Object chunk) {
                if (sent != null) {
                    sent.add((Integer) bucket / ofPartition, (ByteView) chunk);
                }
                rows += Chunks.recordsOf((ByteView) chunk);
                try {
                    buckets.add((Integer) bucket, (ByteView) chunk);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
        };
    }

    /** Rows that wait for their key ranges all go to one partition, so that they keep their order. */
    static RowSender<Object, Object> sender(OperatorContext context, FlatRows flat) {
        OperatorContext.Task task = context.task();
        Shuffle shuffle = context.shuffle();
        ShuffleShape<Object, Object> shape = shuffle.sending(
                context.plan(), planner -> task.host().choice(task.graph().stageOf(planner)));
        boolean views = task.host().passesViews() && shuffle.content() != Shuffle.Content.STATISTICS;
        int first = shuffle.content() == Shuffle.Content.UNRANGED ? context.ownPartition(shuffle.partitions()) : 0;
        Emitter<Object, Object> out = context.objects();

        RowSender<Object, Object> sender = new RowSender<>(
                views ? shape.ofViews() : shape,
                flat,
                allowed(context),
                (partition, chunk) -> out.emit(first + partition, chunk));
        if (shuffle.spreadsNulls()) {
            sender.spreadNullKeys();
        }
        task.host().batchHost().reserve(sender.memory());
        return sender;
    }

    static Operator encode(OperatorContext context) {
        RowSender<Object, Object> sender = sender(context, FlatRows.of(context.shuffle(), context.plan()));
        if (!groups(context)) {
            return new SinkOperator(context.host().guard(context.shuffle(), sender), sender::flush);
        }
        GroupingSender<Object, Object> grouping =
                sender.grouping(Math.min(MAX_BLOCK_BYTES, 2 * allowed(context)), context.batchHost()::reserve);
        return new SinkOperator(context.host().guard(context.shuffle(), grouping), grouping::finish) {
            @Override
            public void close() {
                grouping.stop();
            }
        };
    }

    private static long allowed(OperatorContext context) {
        return context.buffers().foldBuffer()
                / Math.max(
                        1,
                        context.task().stage().sends().stream()
                                .filter(sent -> sent.content() != Shuffle.Content.STATISTICS)
                                .count());
    }

    /** Whether the records go to a reducer under their own keys, which may repeat since no fold has merged them. */
    private static boolean groups(OperatorContext context) {
        Shuffle shuffle = context.shuffle();
        return shuffle.content() == Shuffle.Content.RECORDS
                && context.plan().steps().get(shuffle.step()).action() instanceof Action.Gather gather
                && gather.reduces()
                && !gather.format().callsFunctions()
                && !gather.format().isRaw()
                && shuffle.sortKey(context.plan()).isEmpty();
    }

    static Operator scatter(OperatorContext context) {
        FlatRows flat = FlatRows.of(context.shuffle(), context.plan());
        RowSender<Object, Object> sender = sender(context, flat);
        SortKeys keys = SortKeys.create(context);
        BatchHost host = context.batchHost();
        Column[] others =
                new Column[flat.layout().keys().width() + flat.layout().values().width()];
        // Rows may share one large object, whose bytes each of them then gets.
        BatchSizer sizer = new BatchSizer(flat.layout().keys(), flat.layout().values());
        BatchOperator inParts =
                sizer.around(new Column[0], () -> others, sent -> host.sent(sent.count()), weighing -> batch -> {
                    Column normalised = keys.of(batch);
                    Column[] columns = Schema.concat(
                            batch.keysInAnyForm(flat.layout().keys()),
                            batch.values(flat.layout().values()));
                    System.arraycopy(columns, 0, others, 0, others.length);
                    sender.add(
                            flat.flatten(normalised, others, batch.rows(), batch.count()),
                            batch.rows(),
                            batch.count(),
                            batch.enter(host.cursor()));
                    weighing.accept(batch);
                });
        return new BatchOperator() {
            @Override
            public void accept(Batch batch) throws Exception {
                inParts.accept(batch);
            }

            @Override
            public void finish() {
                sender.flush();
            }
        };
    }

    static Operator rescatter(OperatorContext context) {
        FlatRows flat = FlatRows.of(context.shuffle(), context.plan());
        RowSender<Object, Object> sender = sender(context, flat);
        Chunks chunks = new Chunks(flat.schema());
        Column[] columns = new Column[flat.width()];
        return new ChunkReceiver(context.batchHost()) {
            @Override
            void add(ByteView chunk) {
                int count = chunks.view(chunk, columns);
                sender.add(columns, Column.ALL_ROWS, count, host.cursor());
                host.sent(count);
            }

            @Override
            void end() {
                sender.flush();
            }
        };
    }
}
