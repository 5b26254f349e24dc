package io.rondo.client;

import io.rondo.api.Program;
import io.rondo.api.SaveMode;
import io.rondo.engine.planned.job.LoadedProgram;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A program's class with its arguments and options. */
record ProgramSubmission(
        Connection connection, Class<? extends Program> program, List<String> arguments, Options options)
        implements Submission {

    @Override
    public Submission jars(Path... jars) {
        return new ProgramSubmission(connection, program, arguments, options.jars(jars));
    }

    @Override
    public Submission files(Path... files) {
        return new ProgramSubmission(connection, program, arguments, options.files(files));
    }

    @Override
    public Submission setting(String name, String value) {
        return new ProgramSubmission(connection, program, arguments, options.setting(name, value));
    }

    @Override
    public Submission overwrite() {
        return mode(SaveMode.OVERWRITE);
    }

    @Override
    public Submission mode(SaveMode mode) {
        return new ProgramSubmission(connection, program, arguments, options.mode(mode));
    }

    @Override
    public Job submit() throws JobFailed, InterruptedException {
        return IdentifiedJob.submit(connection, options, this::submitOnce);
    }

    private Job submitOnce() throws JobFailed, InterruptedException {
        return connection.call(() -> {
            List<Path> jars = connection.jars().of(program, options.classPath());
            try (LoadedProgram loaded = new LoadedProgram(
                    LoadedProgram.instantiate(program, jars),
                    LoadedProgram.beside(program, connection.jars().loadable(options.classPath())))) {
                return connection.submit(loaded, program, arguments, jars, options, Map.of(), false);
            }
        });
    }
}
