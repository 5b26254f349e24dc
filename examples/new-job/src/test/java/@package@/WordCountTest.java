package @package@;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.api.local.TestJob;
import io.rondo.testing.driver.JobDriver;
import io.rondo.testing.driver.MapDriver;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests in one thread, which take milliseconds. */
class WordCountTest {
    @TempDir
    Path directory;

    @Test
    void aLineBecomesItsWords() throws Exception {
        MapDriver.of(WordCount.Words.class)
                .input(0L, "a b a")
                .expect("a", 1L)
                .expect("b", 1L)
                .expect("a", 1L)
                .verify();
    }

    /** The driver also runs the job with several splits and reducers, and fails if that changes a row. */
    @Test
    void wordsAreCounted() throws Exception {
        Path input = Files.writeString(directory.resolve("in.txt"), "a b a\nb c\nc a\n");
        TestJob job = TestJob.of(WordCount.class, input, directory.resolve("out"));
        assertEquals("a\t3\nb\t2\nc\t2\n", JobDriver.verify(job).text("main"));
    }
}
