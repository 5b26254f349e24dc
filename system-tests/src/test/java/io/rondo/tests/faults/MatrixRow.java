package io.rondo.tests.faults;

import io.rondo.base.fault.FaultPoint;
import io.rondo.tests.faults.Daemon.Kind;
import io.rondo.tests.faults.FaultCase.Fault;
import io.rondo.tests.faults.FaultCase.Outputs;
import io.rondo.tests.faults.FaultCase.Victim;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A row of the matrix: a point where a job's commit may fail, and the required outcome.
 *
 * @param spots fault points; each is combined with its faults and outputs to cases
 * @param elsewhere tests of other modules that cover the row or a part of it: {@code Class#method}
 * @param remark a further explanation
 */
record MatrixRow(String id, String where, String outcome, List<Spot> spots, List<String> elsewhere, String remark) {

    /** A fault point with its possible faults and outputs. */
    record Spot(
            FaultPoint point,
            Kind at,
            int which,
            Victim victim,
            List<Fault> faults,
            List<Outputs> outputs,
            boolean failing,
            boolean staged) {

        /** Affects the n-th daemon that reaches the point. */
        Spot number(int n) {
            return new Spot(point, at, n, victim, faults, outputs, failing, staged);
        }

        /** Affects another daemon than the one that reaches the point. */
        Spot strikes(Victim other) {
            return new Spot(point, at, which, other, faults, outputs, failing, staged);
        }

        Spot only(Fault... some) {
            return new Spot(point, at, which, victim, List.of(some), outputs, failing, staged);
        }

        Spot in(Outputs... some) {
            return new Spot(point, at, which, victim, faults, List.of(some), failing, staged);
        }

        /** Uses a job whose code fails. */
        Spot ofAFailingJob() {
            return new Spot(point, at, which, victim, faults, outputs, true, staged);
        }

        /** Uses a job of several stages. */
        Spot ofStages() {
            return new Spot(point, at, which, victim, faults, outputs, failing, true);
        }
    }

    static MatrixRow row(String id, String where, String outcome) {
        return new MatrixRow(id, where, outcome, List.of(), List.of(), "");
    }

    /**
     * A fault point with all faults that are possible there. A reply can be lost only if a request follows the point.
     */
    static Spot at(Kind kind, FaultPoint point) {
        List<Fault> faults = new ArrayList<>(List.of(Fault.KILL, Fault.PAUSE));
        if (point == FaultPoint.ENTRY_WRITING
                || point == FaultPoint.DECISION_WRITING
                || FaultRun.methodAt(point).isPresent()) {
            faults.add(Fault.LOST_REPLY);
        }
        return new Spot(
                point,
                kind,
                1,
                Victim.ITSELF,
                faults,
                List.of(Outputs.STORE, Outputs.FILE, Outputs.HDFS, Outputs.ALL),
                false,
                false);
    }

    MatrixRow tried(Spot... places) {
        return new MatrixRow(id, where, outcome, Arrays.asList(places), elsewhere, remark);
    }

    MatrixRow shownBy(String... tests) {
        return new MatrixRow(id, where, outcome, spots, Arrays.asList(tests), remark);
    }

    MatrixRow but(String why) {
        return new MatrixRow(id, where, outcome, spots, elsewhere, why);
    }

    List<FaultCase> cases() {
        List<FaultCase> cases = new ArrayList<>();
        for (Spot spot : spots) {
            for (Outputs outputs : spot.outputs()) {
                for (Fault fault : spot.faults()) {
                    cases.add(new FaultCase(
                            id,
                            spot.point(),
                            spot.at(),
                            spot.which(),
                            spot.victim(),
                            fault,
                            outputs,
                            spot.failing(),
                            spot.staged()));
                }
            }
        }
        return cases;
    }
}
