package io.rondo.cli;

import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.ClientProtocol.StageStatus;
import java.util.List;
import java.util.Set;

/** Chooses the stages of a job that commands show. For a job of one shuffle or none, its maps and reduces say all. */
final class ShownStages {
    /** More bars do not fit into a line. */
    private static final int MAX_CURRENT = 2;

    private static final Set<String> PLAIN = Set.of("map", "reduce");

    private ShownStages() {}

    /** Whether the job has other stages than one of maps and one of reduces. */
    static boolean several(JobStatus status) {
        return status.stages().stream().anyMatch(stage -> !PLAIN.contains(stage.name()));
    }

    /** The stages for a line of progress: the first ones that run, or else the next one. */
    static List<StageStatus> current(JobStatus status) {
        if (!several(status)) {
            StageStatus map = new StageStatus("map", "", status.maps(), false);
            return status.reduces().tasks() == 0
                    ? List.of(map)
                    : List.of(map, new StageStatus("reduce", "", status.reduces(), false));
        }
        List<StageStatus> running = status.stages().stream()
                .filter(stage -> stage.progress().running() > 0)
                .limit(MAX_CURRENT)
                .toList();
        return running.isEmpty()
                ? status.stages().stream()
                        .filter(stage -> !complete(stage))
                        .limit(1)
                        .toList()
                : running;
    }

    /** How many stages are complete, without the skipped ones: {@code 2/5 stages}. */
    static String count(JobStatus status) {
        List<StageStatus> all =
                status.stages().stream().filter(stage -> !stage.skipped()).toList();
        return all.stream().filter(ShownStages::complete).count() + "/" + all.size() + " stages";
    }

    private static boolean complete(StageStatus stage) {
        return stage.progress().done() == stage.progress().tasks();
    }
}
