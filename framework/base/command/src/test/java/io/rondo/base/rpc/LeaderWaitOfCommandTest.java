package io.rondo.base.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.command.Command;
import io.rondo.command.ExitCode;
import java.util.ArrayList;
import java.util.List;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Options;
import org.junit.jupiter.api.Test;

class LeaderWaitOfCommandTest {
    private final List<String> lines = new ArrayList<>();
    private final List<Runnable> afterGrace = new ArrayList<>();
    private final LeaderWait wait = new LeaderWait("The master", LeaderWait::user, afterGrace::add);

    @Test
    void noticesEndWithTheirCommand() {
        Command waiting = new Command("wait", "", "Waits for a master.") {
            @Override
            protected Options options() {
                return new Options();
            }

            @Override
            protected ExitCode run(CommandLine line) {
                LeaderWait.tell(lines::add);
                wait.failed("silent");
                afterGrace.remove(0).run();
                wait.answered();
                return ExitCode.SUCCEEDED;
            }
        };
        assertEquals(ExitCode.SUCCEEDED, waiting.execute(new String[0]));

        wait.failed("closing");
        afterGrace.forEach(Runnable::run);
        assertEquals(
                List.of("The master does not answer, so this command waits: silent", "The master answers again."),
                lines);
    }
}
