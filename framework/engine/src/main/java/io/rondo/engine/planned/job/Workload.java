package io.rondo.engine.planned.job;

import io.rondo.api.io.Split;
import io.rondo.engine.planned.io.Memo;
import io.rondo.engine.planned.listing.InputFiles.Found;
import io.rondo.engine.planned.listing.ReplacedInput;
import io.rondo.engine.planned.position.PositionPiece;
import java.util.List;
import java.util.Map;

/**
 * What a job that has to run reads and writes. All of it is settled before the job is planned.
 *
 * @param outputs those of the plan in their order, and then the positions and the lists beside directories
 * @param positions what the job writes to these last outputs
 * @param memos what it leaves with its tables
 * @param settings tell the job's sinks what has been found, in addition to the settings of the request
 */
public record Workload(
        Inputs inputs,
        List<PlannedOutput> outputs,
        List<PositionPiece> positions,
        List<Memo.ForTable> memos,
        List<ReplacedInput> replacedInputs,
        Map<String, String> settings) {
    /**
     * By the numbers of the plan's inputs. A source that is read whole is in neither map: the planner asks it for its splits.
     *
     * @param files of each input of files; of an incremental one, only the new
     * @param newSplits of each incremental source
     * @param pruned for each input with partitions that no filter accepts, the number of their directories
     */
    public record Inputs(
            Map<Integer, List<Found>> files, Map<Integer, List<? extends Split>> newSplits, Map<Integer, Long> pruned) {
        public Inputs(Map<Integer, List<Found>> files, Map<Integer, List<? extends Split>> newSplits) {
            this(files, newSplits, Map.of());
        }
    }

    /** For a job that is only explained. */
    public static Workload withoutOutputs(Inputs inputs) {
        return new Workload(inputs, List.of(), List.of(), List.of(), List.of(), Map.of());
    }
}
