package io.rondo.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A failed command gives the advice that fits its failure, and no other. */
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

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "3 | BAD_USE | the row has 1 field | false",
                "3,many | BAD_USE | cannot be read as | true",
                "3,1.2345 | FAILED | does not fit decimal | true"
            })
    void aCopyAdvisesOnTypesOnlyAfterABadValue(String row, ExitCode exit, String cause, boolean advises)
            throws IOException {
        put("in.csv", "id,n\n" + "1,2\n".repeat(50) + row + "\n4,5\n");

        String printed = run(
                new CopyCommand(), exit, "@/in.csv", "@/out.parquet", "--sample", "10", "--type", "n=BigDecimal(5,2)");

        assertSays(cause, printed);
        assertEquals(advises, printed.contains("--type COLUMN="), printed);
    }
}
