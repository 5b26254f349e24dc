package io.rondo.cli;

import io.rondo.api.Args;
import io.rondo.api.Emitter;
import io.rondo.api.Mapper;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Text;
import io.rondo.command.ExitCode;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A failed command gives the advice that fits its failure. */
@Tag("slow")
class FailureAdviceTest extends DailyRuns {
    static final class Footer implements Mapper<Long, String, Long, String> {
        @Override
        public void map(Long offset, String line, Emitter<Long, String> out) {
            out.emit(offset, line);
        }

        @Override
        public void cleanup(Emitter<Long, String> out) {
            out.emit(0L, "end");
        }
    }

    public static final class WithFooter implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.read(Text.lines(args.get(0))).map(Footer.class).stateless().write(Text.values(args.get(1)));
        }
    }

    @Test
    void aStatelessClassThatEmitsInItsCleanupIsRefused() throws IOException {
        put("in.txt", "a\n");

        String printed = submit(ExitCode.FAILED, "--json", WithFooter.class, "@/in.txt @/out");

        assertSays("emitted-in-cleanup", printed);
        assertSays("Remove the declaration, or emit from map.", printed);
    }
}
