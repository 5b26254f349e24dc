package io.rondo.engine.planned.job;

import io.rondo.api.IllegalPlan;
import io.rondo.api.Output;
import io.rondo.api.Program;
import io.rondo.api.SaveMode;
import io.rondo.base.error.RondoException;
import io.rondo.engine.data.codec.IgnoredCode;
import io.rondo.engine.data.storage.JobStorages;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.recorded.Plans;
import io.rondo.engine.recorded.graph.JobPlan;
import java.time.Instant;
import java.util.Arrays;
import java.util.function.Function;

/**
 * A request with the plan that its program has recorded.
 *
 * @param began before the program ran, and so before any source can have taken a snapshot
 */
public record DefinedJob(JobRequest request, JobPlan plan, Instant began) {
    /** Runs the program's {@code define}. Everything that it throws is reported as a USER error. */
    public static DefinedJob of(JobRequest request, Function<String, Storage> storages) {
        Instant began = Instant.now();
        return new DefinedJob(request, define(request, storages), began);
    }

    private static JobPlan define(JobRequest request, Function<String, Storage> storages) {
        Program program = request.program().program();
        IgnoredCode ignored = IgnoredCode.watch();
        JobStorages.Use files = JobStorages.use(storages);
        try (ignored;
                files) {
            // A mapper may read an argument later, so unread ones are refused only where a mistake destroys data.
            if (request.mode() == SaveMode.ERROR_IF_EXISTS) {
                JobPlan plan = Plans.defineWithLines(program, request.arguments(), request.settings());
                if (plan.fileOutputs().noneMatch(DefinedJob::replacesFiles)) {
                    return plan;
                }
            }
            return Plans.defineWithAllArguments(program, request.arguments(), request.settings());
        } catch (IllegalPlan | RondoException e) {
            throw e;
        } catch (RuntimeException | LinkageError | StackOverflowError | AssertionError e) {
            throw failed(program, e, MissingClass.advice(e).orElseGet(e::toString));
        }
    }

    private static boolean replacesFiles(Output<?, ?> files) {
        return files.mode().filter(DefinedJob::replaces).isPresent();
    }

    /** Whether a mode deletes earlier files. */
    public static boolean replaces(SaveMode mode) {
        return mode == SaveMode.OVERWRITE || mode == SaveMode.OVERWRITE_PARTITIONS;
    }

    private static RondoException failed(Program program, Throwable e, String why) {
        String own = program.getClass().getName();
        String where = Arrays.stream(e.getStackTrace())
                .filter(frame -> frame.getClassName().startsWith(own))
                .findFirst()
                .map(frame -> " at " + frame)
                .orElse("");
        return RondoException.user(
                "define-failed", "The program " + own + " cannot be defined" + where + ": " + why, e);
    }
}
