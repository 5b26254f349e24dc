package io.rondo.tests.security;

import io.rondo.api.Args;
import io.rondo.api.IllegalPlan;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Range;
import io.rondo.api.io.Attempt;
import io.rondo.api.io.Committer;
import io.rondo.api.io.Sink;
import io.rondo.api.io.SinkWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Writes to a sink whose receipts name the system users of its steps. Its cleaning fails with them, so they stand in the job's note. */
public final class SinkJob implements Program, Sink<Object, Object> {
    @Override
    public void define(Plan plan, Args args) {
        plan.read(Range.of(1, 1)).write(this);
    }

    @Override
    public String name() {
        return "users";
    }

    private static String user() throws IOException {
        return Files.getAttribute(Path.of("/proc/self"), "unix:uid").toString();
    }

    @Override
    public SinkWriter<Object, Object> open(Attempt attempt) {
        return new SinkWriter<>() {
            @Override
            public void write(Object key, Object value) {}

            @Override
            public String prepare() throws IOException {
                return user();
            }

            @Override
            public void close() {}
        };
    }

    @Override
    public Committer committer(String job, long call) {
        return new Committer() {
            @Override
            public void reserve() {}

            @Override
            public String prepare(List<String> written) throws IOException {
                return written.get(0) + " " + user();
            }

            /** The first call ends its process, so the next one needs a certificate and the job's code after the decision. */
            @Override
            public void publish(String prepared) {
                if ((int) call == 1) {
                    Runtime.getRuntime().halt(1);
                }
            }

            @Override
            public void clean(Optional<String> published) throws IOException {
                throw new IllegalPlan(published.orElseThrow() + " " + user());
            }
        };
    }
}
