package io.rondo.cli;

import static io.rondo.command.ExitCode.BAD_USE;
import static io.rondo.command.ExitCode.SUCCEEDED;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Text;
import io.rondo.api.io.Increment;
import io.rondo.api.io.IncrementalSource;
import io.rondo.api.io.RecordReader;
import io.rondo.api.io.Split;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each refusal of a position has a way on, after which no row is missing or twice there. */
@Tag("slow")
class PositionCommandTest extends DailyRuns {
    @BeforeEach
    void loadTheFirstFile() throws IOException {
        put("in/day 1/a.csv", "id\n1\n");
        load(SUCCEEDED, "", "@/in");
    }

    private String stored() throws IOException {
        return Files.readString(directory.resolve("position/_position"));
    }

    @Test
    void aCopiedInputIsFollowedByTheCommandThatTheRefusalNames() throws IOException {
        Files.setLastModifiedTime(put("new/day 1/a.csv", "id\n1\n"), FileTime.fromMillis(1_000));
        put("new/b.csv", "id\n2\n");
        assertSays("bin/rondo position move @/position @/in @/new.", load(BAD_USE, "", "@/new"));
        String before = stored();

        assertSays(
                "1 of the 1 file that have been read, and 1 new file",
                position(SUCCEEDED, "move", "--dry-run", "@/position", "@/new"));
        assertSays("Would remove", position(SUCCEEDED, "reset", "--dry-run", "@/position"));
        assertEquals(before, stored());
        position(SUCCEEDED, "move", "@/position", "@/in", "@/new");

        assertEquals("", load(SUCCEEDED, "", "@/new"));
        assertEquals(List.of("1", "2"), rows("out"));
    }

    @Test
    void aFileThatArrivesAtTheNewPlaceAfterTheMoveIsStillKnown() throws IOException {
        put("new/b.csv", "id\n2\n");
        assertSays("0 of the 1 file", position(SUCCEEDED, "move", "@/position", "@/new"));
        Files.move(directory.resolve("in/day 1"), directory.resolve("new/day 1"));
        load(SUCCEEDED, "", "@/new");
        assertEquals(List.of("1", "2"), rows("out"));
    }

    @Test
    void aNarrowerOrLongerListOfPathsMovesNoFile() throws IOException {
        put("in/a.csv", "id\n2\n");
        put("more/day 1/a.csv", "id\n3\n");
        position(SUCCEEDED, "move", "@/position", "@/in,@/more");
        load(SUCCEEDED, "", "@/in,@/more");
        position(SUCCEEDED, "move", "@/position", "@/in/*/*.csv,@/more");
        load(SUCCEEDED, "", "@/in/*/*.csv,@/more");
        assertEquals(List.of("1", "2", "3"), rows("out"));
        assertSays("not clear", position(BAD_USE, "move", "@/position", "@/out"));
    }

    @Test
    void pathsThatMoveTogetherArePairedByTheirNames() throws IOException {
        put("more/a.csv", "id\n2\n");
        position(SUCCEEDED, "move", "@/position", "@/in,@/more");
        load(SUCCEEDED, "", "@/in,@/more");
        Files.move(
                directory.resolve("in"),
                Files.createDirectory(directory.resolve("z")).resolve("in"));
        Files.move(
                directory.resolve("more"),
                Files.createDirectory(directory.resolve("y")).resolve("more"));

        assertSays("not clear", position(BAD_USE, "move", "@/position", "@/y,@/z"));
        position(SUCCEEDED, "move", "@/position", "@/y/more,@/z/in");
        load(SUCCEEDED, "", "@/y/more,@/z/in");

        assertEquals(List.of("1", "2"), rows("out"));
    }

    @Test
    void aJobGainsAndLosesAnInput() throws IOException {
        put("more/a.csv", "id\n2\n");
        assertSays("position set @/position @/more start", load(BAD_USE, "", "@/in @/more"));
        position(SUCCEEDED, "set", "@/position", "@/more", "start");
        load(SUCCEEDED, "", "@/in @/more");

        assertSays("position set @/position @/in start", load(BAD_USE, "", "@/more"));
        assertSays("several inputs", position(BAD_USE, "set", "@/position", "start"));
        position(SUCCEEDED, "set", "@/position", "@/in", "start");
        load(SUCCEEDED, "", "@/more");
        assertEquals(List.of("1", "2"), rows("out"));
    }

    @Test
    void aForgottenFileIsReadAgain() throws IOException {
        put("in/day 10/a.csv", "id\n2\n");
        load(SUCCEEDED, "", "@/in");
        put("in/day 1/a.csv", "id\n11\n");
        assertSays("position forget @/position FILE", load(BAD_USE, "", "@/in"));
        assertSays("has no file", position(BAD_USE, "forget", "@/position", "@/in/day"));
        assertSays("not a value", position(BAD_USE, "set", "@/position", "7"));

        position(SUCCEEDED, "forget", "@/position", "@/in/day 1");
        load(SUCCEEDED, "", "@/in");
        assertEquals(List.of("1", "11", "2"), rows("out"));
    }

    @Test
    void markedFilesAreNeverRead() throws IOException {
        put("in/b.csv", "id\n2\n");
        String before = stored();
        assertSays("Would change", load(SUCCEEDED, "--mark-read --explain", "@/in"));
        assertEquals(before, stored());
        assertSays("1 new file", load(SUCCEEDED, "--mark-read", "@/in"));
        put("in/c.csv", "id\n3\n");
        load(SUCCEEDED, "", "@/in");

        position(SUCCEEDED, "reset", "@/position");
        Path upload = put("in/d.csv.part", "id\n4\n");
        position(SUCCEEDED, "mark-read", "@/position", "@/in");
        Files.move(upload, upload.resolveSibling("d.csv"));
        load(SUCCEEDED, "", "@/in");
        assertEquals(List.of("1", "3", "4"), rows("out"));
    }

    record Span(long from, long to) implements Split {}

    /** A feed that gives the next ten numbers to each run. */
    record Feed(String path) implements IncrementalSource<Long, Void, Span> {
        @Override
        public String name() {
            return "feed";
        }

        @Override
        public Optional<String> positionPath() {
            return Optional.of(path);
        }

        @Override
        public Increment<Span> splitsAfter(Optional<String> position, long length) {
            long from = position.map(Long::parseLong).orElse(0L);
            return new Increment<>(List.of(new Span(from, from + 10)), Long.toString(from + 10));
        }

        @Override
        public List<Span> splits(long length) {
            throw new UnsupportedOperationException();
        }

        @Override
        public RecordReader<Long, Void> open(Span span) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Class<Long> keyType() {
            return Long.class;
        }

        @Override
        public Class<Void> valueType() {
            return Void.class;
        }
    }

    public static final class LoadFeed implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.read(new Feed(args.get(0))).write(Text.table(args.get(1)));
        }
    }

    @Test
    void markingGoesOnFromThePositionAndNeverBack() throws IOException {
        submit(SUCCEEDED, "--mark-read", LoadFeed.class, "@/fed @/numbers");
        position(SUCCEEDED, "set", "@/fed", "50");
        submit(SUCCEEDED, "--mark-read", LoadFeed.class, "@/fed @/numbers");
        assertSays("\"at\":\"60\"", position(SUCCEEDED, "show", "--json", "@/fed"));
    }

    @Test
    void aSkippedChangeIsRecordedThoughNothingIsNew() throws IOException {
        put("in/day 1/a.csv", "id\n11\n");
        assertSays("\"nothingNew\":true", load(SUCCEEDED, "--json --changed-files skip", "@/in"));
        assertEquals("", load(SUCCEEDED, "", "@/in"));
        assertEquals(List.of("1"), rows("out"));
    }
}
