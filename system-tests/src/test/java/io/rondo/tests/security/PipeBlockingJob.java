package io.rondo.tests.security;

import io.rondo.api.Args;
import io.rondo.api.Emitter;
import io.rondo.api.Mapper;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Range;
import io.rondo.api.TaskContext;
import io.rondo.api.Text;
import io.rondo.base.wire.Wire;
import io.rondo.worker.child.FromChild;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;

/**
 * Stops its own process, and has a shell send the worker questions without end, whose answers nobody reads. Makes the
 * file {@code note} when the worker no longer takes any. Argument: the output.
 */
public final class PipeBlockingJob implements Program {

    @Override
    public void define(Plan plan, Args args) {
        plan.read(Range.of(1, 1)).map(new Blocker(), String.class, String.class).write(Text.values(args.get(0)));
    }

    private static final class Blocker implements Mapper<Long, Void, String, String> {
        @Override
        public void setup(TaskContext context) throws IOException {
            ShellJob.linkWorkspace(context);
        }

        @Override
        public void map(Long row, Void none, Emitter<String, String> out) throws IOException {
            block();
        }
    }

    private static void block() throws IOException {
        byte[] question = Wire.of(FromChild.class).encode(new FromChild.AskGrant(1, "no-such-bucket"));
        ByteBuffer questions = ByteBuffer.allocate(1_000 * (Integer.BYTES + question.length));
        while (questions.hasRemaining()) {
            questions.putInt(question.length).put(question);
        }
        Files.write(Path.of("questions"), questions.array());
        String asking = "exec 3>/proc/$PPID/fd/3 && kill -STOP $PPID"
                + " && { while timeout 1 cat questions >&3; do :; done; touch note; }";
        new ProcessBuilder("sh", "-c", asking).inheritIO().start();
        new CompletableFuture<Void>().join();
    }
}
