package io.rondo.cli;

import io.rondo.api.Args;
import io.rondo.api.Emitter;
import io.rondo.api.Mapper;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Reducer;
import io.rondo.api.TaskContext;
import io.rondo.api.Text;
import io.rondo.client.JobFailed;
import io.rondo.client.Rondo;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** The job of a {@link TrainingRun} whose mapper and reducer have fields, so that the planner looks for their state. */
final class TrainingState implements Program {
    static void run(Path directory) throws IOException, InterruptedException, JobFailed {
        String text = Files.writeString(directory.resolve("words.txt"), "a rose is a rose\n")
                .toString();
        try (Rondo rondo = Rondo.embedded()) {
            rondo.run(TrainingState.class, text, text + "-best");
        }
    }

    @Override
    public void define(Plan plan, Args args) {
        plan.read(Text.lines(args.get(0))).map(Words.class).reduce(Best.class).write(Text.table(args.get(1)));
    }

    static final class Words implements Mapper<Long, String, String, Long> {
        private final Set<String> stopWords = new HashSet<>();
        private final Map<String, String> stems = new HashMap<>();

        @Override
        public void setup(TaskContext context) {
            stopWords.add(context.settings().getOrDefault("stop", "a"));
        }

        @Override
        public void map(Long offset, String line, Emitter<String, Long> out) {
            for (String word : line.split(" ", -1)) {
                if (!stopWords.contains(word)) {
                    out.emit(stems.computeIfAbsent(word, String::strip), 1L);
                }
            }
        }
    }

    static final class Best implements Reducer<String, Long, String, Long> {
        private String best = "";
        private long most;

        @Override
        public void reduce(String word, Iterable<Long> counts, Emitter<String, Long> out) {
            long sum = 0;
            for (long count : counts) {
                sum += count;
            }
            if (sum > most) {
                best = word;
                most = sum;
            }
        }

        @Override
        public void cleanup(Emitter<String, Long> out) {
            out.emit(best, most);
        }
    }
}
