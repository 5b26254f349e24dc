import io.rondo.api.Args;
import io.rondo.api.Emitter;
import io.rondo.api.Mapper;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Text;
import java.nio.file.Files;
import java.nio.file.Path;

/** Counts equal lines. It compiles against every release, and its jar is small enough to lie in a fixture's store. */
public final class Count implements Program {
    @Override
    public void define(Plan plan, Args args) {
        plan.read(Text.lines(args.get(0))).map(Lines.class).fold(Long::sum).write(Text.table(args.get(1)));
    }

    /** Waits at the line "held" while the file {@code hold} exists. */
    public static final class Lines implements Mapper<Long, String, String, Long> {
        @Override
        public void map(Long offset, String line, Emitter<String, Long> out) throws InterruptedException {
            while (line.equals("held") && Files.exists(Path.of("/tmp/rondo-stored/hold"))) {
                Thread.sleep(100);
            }
            out.emit(line, 1L);
        }
    }
}
