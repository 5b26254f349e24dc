package io.rondo.tests.security;

import io.rondo.api.Args;
import io.rondo.api.Emitter;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Range;
import io.rondo.api.Text;
import io.rondo.base.wire.Wire;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.worker.child.FromChild;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Stops its JVM, and sends the worker questions without end, whose answers nobody reads. Makes the file {@code note}
 * when the worker no longer takes any. Argument: the output.
 */
public final class PipeBlockingJob implements Program {
    private static final String SCRIPT = "kill -STOP $PPID; while timeout 1 cat questions; do :; done; touch note";

    @Override
    public void define(Plan plan, Args args) {
        plan.read(Range.of(1, 1))
                .map((Long row, Void none, Emitter<String, String> out) -> block(), String.class, String.class)
                .write(Text.values(args.get(0)));
    }

    private static void block() {
        byte[] question = Wire.of(FromChild.class)
                .encode(new FromChild.Find(1, new AttemptId("j1-1", StageKind.MAP.stage(), 0, 0)));
        ByteBuffer questions = ByteBuffer.allocate(1_000 * (Integer.BYTES + question.length));
        while (questions.hasRemaining()) {
            questions.putInt(question.length).put(question);
        }
        try {
            Files.write(Path.of("questions"), questions.array());
            new ProcessBuilder("sh", "-c", SCRIPT)
                    .redirectOutput(ProcessBuilder.Redirect.INHERIT)
                    .start()
                    .onExit()
                    .join();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
