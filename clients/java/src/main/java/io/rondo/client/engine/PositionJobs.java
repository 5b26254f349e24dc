package io.rondo.client.engine;

import io.rondo.api.SaveMode;
import io.rondo.base.config.SettingKey;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.engine.planned.job.JobRequest;
import io.rondo.engine.planned.job.LoadedProgram;
import io.rondo.engine.planned.job.PositionUpdate;
import io.rondo.engine.planned.position.Move;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Commits positions that move without rows. */
public final class PositionJobs {
    private PositionJobs() {}

    /**
     * Runs a {@link PositionUpdate} to its end, and throws its failure.
     *
     * @param settings those of the job that it stands in for, whose queue it takes
     */
    public static void commit(Engine engine, List<Move> moves, Map<String, String> settings) {
        try (LoadedProgram program = new LoadedProgram(
                new PositionUpdate(moves),
                LoadedProgram.classLoader(List.of(), PositionUpdate.class.getClassLoader()))) {
            Map<String, String> queue = new HashMap<>(settings);
            queue.keySet().retainAll(List.of(SettingKey.QUEUE.key()));
            JobRequest request = JobRequest.of(
                            program, List.of(), List.of(), queue, engine.settings(), SaveMode.ERROR_IF_EXISTS)
                    .without(SettingKey.INCREMENTAL)
                    .without(SettingKey.FAIL_ON)
                    .without(SettingKey.RUN_ID)
                    .without(SettingKey.MIN_AGE);
            JobStatus end = engine.await(engine.prepare(request).start().get());
            if (end.state() != JobState.SUCCEEDED) {
                throw end.failure() == null
                        ? RondoException.user(
                                "position-unchanged", "The job " + end.job() + " that moves the position was killed.")
                        : new RondoException(
                                ErrorKind.USER,
                                end.failure().code(),
                                end.failure().message());
            }
        }
    }
}
