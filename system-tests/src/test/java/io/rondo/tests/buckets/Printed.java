package io.rondo.tests.buckets;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.command.Command;
import io.rondo.dfs.hadoop.FsCommand;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;

/** What a command printed in this process, on both streams. */
public record Printed(int exit, String text) {
    /** @param name of the command, such as {@code Submit} or {@code Fs} */
    public static Printed by(String name, String... words) throws Exception {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = System.out;
        PrintStream err = System.err;
        System.setOut(new PrintStream(bytes, true, UTF_8));
        System.setErr(System.out);
        try {
            int exit = name.equals("Fs") ? FsCommand.execute(words) : execute(name, words);
            return new Printed(exit, bytes.toString(UTF_8));
        } finally {
            System.setOut(out);
            System.setErr(err);
        }
    }

    private static int execute(String name, String... words) throws Exception {
        var constructor = Class.forName("io.rondo.cli." + name + "Command")
                .asSubclass(Command.class)
                .getDeclaredConstructor();
        constructor.setAccessible(true);
        return constructor.newInstance().execute(words).number();
    }

    /** Requires the exit code and the parts, and returns the text. */
    public String is(int expected, String... parts) {
        assertEquals(expected, exit, text);
        for (String part : parts) {
            assertTrue(text.contains(part), part + " is not in " + text);
        }
        return text;
    }
}
