package io.rondo.examples;

import io.rondo.api.Args;
import io.rondo.api.Emitter;
import io.rondo.api.Mapper;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Text;

/**
 * Gives the same as {@link SecondarySort} by a fold. Each task keeps only the two latest readings of each station, so
 * next to nothing is shuffled.
 */
public final class LatestReading implements Program {
    @Override
    public void define(Plan plan, Args args) {
        plan.read(Text.lines(args.get(0)))
                .map(Readings.class)
                .fold(LastTwo::plus)
                .map(LastTwo::text)
                .write(Text.table(args.get(1)));
    }

    /**
     * The latest reading and the one before. A single reading stands for both, with the earliest possible day before
     * it.
     */
    record LastTwo(int day, long degrees, int dayBefore, long degreesBefore) {
        LastTwo plus(LastTwo other) {
            if (other.day > day) {
                return other.plus(this);
            }
            return other.day > dayBefore ? new LastTwo(day, degrees, other.day, other.degrees) : this;
        }

        String text() {
            return day + " " + degrees + " " + (degrees - degreesBefore);
        }
    }

    /** Parses lines {@code station,day,temperature}. Lines without three fields are skipped. */
    static final class Readings implements Mapper<Long, String, String, LastTwo> {
        @Override
        public void map(Long offset, String line, Emitter<String, LastTwo> out) {
            int first = line.indexOf(',');
            int second = line.indexOf(',', first + 1);
            if (second >= 0 && line.indexOf(',', second + 1) < 0) {
                int day = Integer.parseInt(line, first + 1, second, 10);
                long degrees = Long.parseLong(line, second + 1, line.length(), 10);
                out.emit(line.substring(0, first), new LastTwo(day, degrees, Integer.MIN_VALUE, degrees));
            }
        }
    }
}
