package io.rondo.command;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Options;
import org.junit.jupiter.api.Test;

class PrintedResultTest {
    @Test
    void aResultKeepsItsLinesButCannotSteerTheTerminal() {
        Command quoting = new Command("quote", "", "Quotes a stranger.") {
            @Override
            protected Options options() {
                return new Options();
            }

            @Override
            protected ExitCode run(CommandLine line) {
                print("größe\t1\n\033[2J\rgone");
                return ExitCode.SUCCEEDED;
            }
        };
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        PrintStream console = System.out;
        System.setOut(new PrintStream(out, true, StandardCharsets.UTF_8));
        try {
            assertEquals(ExitCode.SUCCEEDED, quoting.execute(new String[0]));
        } finally {
            System.setOut(console);
        }
        assertEquals("größe\t1\n\\u001b[2J\\u000dgone\n", out.toString(StandardCharsets.UTF_8));
    }
}
