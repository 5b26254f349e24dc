package io.rondo.engine.recorded;

import io.rondo.api.Emitter;
import io.rondo.api.IllegalPlan;
import io.rondo.api.Mapper;
import io.rondo.engine.data.codec.Codecs;
import io.rondo.engine.data.codec.DataType;
import io.rondo.engine.recorded.graph.Action;
import io.rondo.engine.recorded.graph.Action.Code;
import io.rondo.engine.recorded.graph.Call;
import io.rondo.engine.recorded.graph.Form;
import io.rondo.engine.recorded.graph.ShuffleFormat;
import io.rondo.engine.recorded.graph.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Records the steps that print a few records. Each task sends its first ones as text, so their types need no codec, and
 * one task prints those of the first tasks.
 */
public final class ShowSteps {
    /** The last step of each stage that prints a table. */
    public static final String PRINT = "print";

    private static final String VERB = "show";

    @SuppressWarnings("SystemOut") // which is the task's log
    private static final ThreadLocal<Consumer<String>> PRINTER =
            ThreadLocal.withInitial(() -> table -> System.out.print(table));

    private ShowSteps() {}

    /** Runs a task on this thread and gives its table to the printer, for an engine whose client gets no logs. */
    public static <T> T printingTo(Consumer<String> printer, Supplier<T> task) {
        PRINTER.set(printer);
        try {
            return task.get();
        } finally {
            PRINTER.remove();
        }
    }

    /** @param last the shuffle that the records come straight from; null if there is none */
    static void add(Flow flow, LastShuffle last, int count) {
        if (count < 1 || count > WholeDatasetSteps.MAX_SELECTED) {
            throw new IllegalPlan("show(" + count + "): the count must be from 1 to " + WholeDatasetSteps.MAX_SELECTED
                    + ". For more records, write them to an output.");
        }
        boolean keyless = flow.types().positions() || flow.types().hasNoKeys();
        ShuffleFormat format = ShuffleFormat.inOrder(
                Codecs.key(DataType.of(Integer.class)), Codecs.value(DataType.of(ShownRow.class)), 1);
        Action first = new Action.Each(() -> new Sending(!keyless), Code.CHANGES_KEYS, new Form.First(count));
        Call call = CallSites.of(VERB, ""); // also in a task, whose steps do not know their lines
        String title = call.line() == 0 ? VERB : VERB + " at " + call.file() + ":" + call.line();
        Action print = new Action.Each(() -> new Printing(title, count), Code.CHANGES_KEYS, new Form.Print());
        WholeDatasetSteps.selected(VERB, flow, last, count)
                .orElse(flow)
                .then(VERB, first, Flow.INTERNAL)
                .gather(VERB, format, Flow.INTERNAL)
                .then(PRINT, print, Flow.INTERNAL);
    }

    static boolean prints(Step step) {
        return step.form() instanceof Form.Print;
    }

    private static final class Sending extends MapperOfTask {
        private final boolean withKeys;

        Sending(boolean withKeys) {
            this.withKeys = withKeys;
        }

        @Override
        public void map(Object key, Object value, Emitter<Object, Object> out) {
            out.emit(task, withKeys ? ShownRow.of(key, value) : ShownRow.of(value));
        }
    }

    private static final class Printing implements Mapper<Object, Object, Object, Object> {
        private final String title;
        private final int count;
        private final List<ShownRow> rows = new ArrayList<>();

        Printing(String title, int count) {
            this.title = title;
            this.count = count;
        }

        @Override
        public void map(Object task, Object row, Emitter<Object, Object> out) {
            if (rows.size() < count) {
                rows.add((ShownRow) row);
            }
        }

        @Override
        public void cleanup(Emitter<Object, Object> out) {
            PRINTER.get().accept("\n" + title + "\n" + ShownRow.table(rows)); // the line may have a bar of progress
        }
    }
}
