package io.rondo.base.text;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.List;
import org.junit.jupiter.api.Test;

class TerminalTest {
    private static final String TITLE = "\033]0;title\007";
    private static final String SHOWN = "\\u001b]0;title\\u0007";

    @Test
    void textIsEscapedAlikeHoweverItIsCut() throws IOException {
        String line = "größe\t😀 " + TITLE + (char) 0x9b + "2J" + (char) 0x202e + "\rover\r\r\n";
        String expected = "größe\t😀 " + SHOWN + "\\u009b2J\\u202e\\u000dover\\u000d\n";
        byte[] bytes = line.repeat(200).getBytes(UTF_8);
        for (int piece : new int[] {1, 2, 3, 7, 4096, bytes.length}) {
            assertEquals(expected.repeat(200), escaped(bytes, piece), "pieces of " + piece);
        }
    }

    /** A terminal that is not set to UTF-8 takes the byte 0x9b for the beginning of a sequence. */
    @Test
    void bytesThatAreNoTextDoNotPass() throws IOException {
        assertEquals((char) 0xfffd + "2J", escaped(new byte[] {(byte) 0x9b, '2', 'J'}, 1));
    }

    private static String escaped(byte[] bytes, int piece) throws IOException {
        ByteArrayOutputStream shown = new ByteArrayOutputStream();
        OutputStream stream = new EscapingStream(shown);
        for (int at = 0; at < bytes.length; at += piece) {
            stream.write(bytes, at, Math.min(piece, bytes.length - at));
        }
        return shown.toString(UTF_8);
    }

    @Test
    void standardErrorIsAlwaysGuardedAndStandardOutputOnlyOnATerminal() {
        assertEquals(List.of(TITLE, SHOWN + TITLE), printed(false));
        assertEquals(List.of(SHOWN, SHOWN + TITLE), printed(true));
    }

    private static List<String> printed(boolean terminal) {
        PrintStream realOut = System.out;
        PrintStream realErr = System.err;
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        try {
            System.setProperty("io.rondo.terminal-output", Boolean.toString(terminal));
            System.setOut(new PrintStream(out, true, UTF_8));
            System.setErr(new PrintStream(err, true, UTF_8));
            Terminal.guard();
            System.out.print(TITLE);
            System.err.print(TITLE);
            Terminal.rawErrors().print(TITLE);
        } finally {
            System.clearProperty("io.rondo.terminal-output");
            System.setOut(realOut);
            System.setErr(realErr);
        }
        return List.of(out.toString(UTF_8), err.toString(UTF_8));
    }
}
