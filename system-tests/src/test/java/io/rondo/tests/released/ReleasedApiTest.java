package io.rondo.tests.released;

import io.rondo.api.Mapped;
import io.rondo.api.Reduced;
import io.rondo.api.Shuffled;
import io.rondo.client.Job;
import io.rondo.client.JobOptions;
import io.rondo.client.Jobs;
import io.rondo.client.Rondo;
import io.rondo.client.Stored;
import io.rondo.client.Submission;
import io.rondo.formats.table.Row;
import io.rondo.formats.table.Tables;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The classes and members that programs use stay as they were released. */
class ReleasedApiTest {
    /** What users import. The types that these expose are listed too. */
    private static final Pattern PUBLIC = Pattern.compile("io\\.rondo\\.(api\\..*"
            + "|(client|formats|formats\\.row|iceberg|jdbc|mapreduce|minicluster|minicluster\\.junit|testing\\.driver)\\.[A-Z].*"
            + "|formats\\.table\\.(Row|Rows|Schema|Table|Tables)"
            + "|dfs\\.hadoop\\.(RondoFileSystem|RondoFileSystemWithLeases|RondoFs))");

    /** Seams between Rondo's own modules. */
    private static final Pattern INTERNAL =
            Pattern.compile("io\\.rondo\\.(plan|engine|client\\.engine|command|cli|minicluster\\.command)\\..*"
                    + "|io\\.rondo\\.minicluster\\.(LogDirectory|MiniCluster\\$Protocols)");

    /** Public interfaces that users only call. */
    @SuppressWarnings("deprecation")
    private static final Set<Class<?>> IMPLEMENTED_BY_RONDO = Set.of(
            Row.class,
            Tables.class,
            Mapped.class,
            Shuffled.class,
            Reduced.class,
            Rondo.class,
            Jobs.class,
            Job.class,
            JobOptions.class,
            Stored.class,
            Submission.class);

    @Test
    void classesAndMembersStay() throws IOException {
        List<Class<?>> roots = MainSource.all().stream()
                .filter(source -> PUBLIC.matcher(source.name()).matches())
                .<Class<?>>map(MainSource::type)
                .toList();

        Listing present = new ApiSurface(ReleasedApiTest::isInternal, ReleasedApiTest::isClosed).of(roots);

        ReleasedList.named("api.txt", Promise.PROGRAMS).check(present);
    }

    private static boolean isInternal(Class<?> type) {
        return type != null
                && (INTERNAL.matcher(type.getName()).matches()
                        || (isInternal(type.getSuperclass()) && !type.isAnnotationPresent(Deprecated.class))
                        || isInternal(type.getDeclaringClass()));
    }

    private static boolean isClosed(Class<?> type) {
        return IMPLEMENTED_BY_RONDO.contains(type)
                || !PUBLIC.matcher(type.getName()).matches();
    }
}
