package io.rondo.client;

import io.rondo.api.Program;
import java.util.List;
import java.util.Objects;

/** The client of an engine. */
final class EngineClient extends JobRunner implements Rondo {
    private final Connection connection;

    EngineClient(Connection connection) {
        super(connection, connection.openOutputs(false), Options.NONE);
        this.connection = connection;
    }

    @Override
    public Submission job(Class<? extends Program> program, String... args) {
        return new ProgramSubmission(connection, program, List.of(args), Options.NONE);
    }

    @Override
    public Job attach(String id) {
        return new SubmittedJob(connection, Objects.requireNonNull(id, "id"));
    }

    @Override
    public void close() {
        connection.close();
    }
}
