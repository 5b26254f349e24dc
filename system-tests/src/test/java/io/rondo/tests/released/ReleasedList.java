package io.rondo.tests.released;

import static org.junit.jupiter.api.Assertions.fail;

import io.rondo.tests.faults.TestSources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A checked-in list of what was released. */
public record ReleasedList(Path file, Promise promise) {
    private static final String APPEND = "rondo.append-released";

    public static ReleasedList named(String name, Promise promise) {
        return new ReleasedList(
                TestSources.root().resolve("system-tests/src/test/resources/released/" + name), promise);
    }

    /** The command that runs some tests of this module with a property. */
    static String command(String tests, String property) {
        return "./mvnw test -pl system-tests -am -Dsurefire.failIfNoSpecifiedTests=false -Dtest='" + tests + "' -D"
                + property + "=true";
    }

    Listing read() throws IOException {
        return Listing.parse(Files.readString(file));
    }

    public void check(Listing present) throws IOException {
        check(present, Boolean.getBoolean(APPEND));
    }

    /**
     * Fails if the present code breaks the promise, or offers something that is not listed.
     *
     * @param append whether to add what is not listed, in place of failing. A break fails all the same.
     */
    void check(Listing present, boolean append) throws IOException {
        Listing released = read();
        List<String> breaks = promise.breaks(released, present);
        if (!breaks.isEmpty()) {
            fail(promise.text() + " The code differs from " + file + ":\n" + String.join("\n", breaks));
        }
        List<String> additions = addNew(present, released);
        if (additions.isEmpty()) {
            return;
        }
        if (!append) {
            fail("This is new, and will be released with its commit:\n" + String.join("\n", additions) + "\nAdd it to "
                    + file.getFileName() + " with: " + command("Released*,EveryCommandTest", APPEND));
        }
        if (promise != Promise.DATA) {
            released.sortLines();
        }
        Files.writeString(file, released.toString());
    }

    private static List<String> addNew(Listing present, Listing released) {
        List<String> additions = new ArrayList<>();
        for (String heading : present.headings()) {
            boolean known = released.has(heading);
            if (!known) {
                additions.add(heading);
                released.add(heading);
            }
            for (String line : present.lines(heading)) {
                if (known && !released.holds(heading, line)) {
                    additions.add(heading + ": " + line);
                }
                released.add(heading, line);
            }
        }
        return additions;
    }
}
