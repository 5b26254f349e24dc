package io.rondo.tests.buckets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.RejectLimit;
import io.rondo.api.Text;
import io.rondo.base.lifecycle.Closer;
import io.rondo.client.Rondo;
import io.rondo.testing.s3.FaultyProxy;
import io.rondo.testing.s3.ObjectServer;
import io.rondo.testing.s3.Reply;
import io.rondo.testing.s3.Request;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A whole job, with several outputs and its rejects in a bucket, gives the same results through a faulty proxy. */
@Tag("full")
@Timeout(600)
class BucketFaultsTest {
    private static final int FILES = 3;
    private static final int NUMBERS_PER_FILE = 1_000;
    private static final int KEYS_PER_PAGE = 1_000;
    private static final Closer CLOSER = new Closer();

    private static ObjectServer server;
    private static FaultyProxy proxy;
    private static Rondo rondo;

    private String bucket;

    static final class Parities implements Program {
        @Override
        public void define(Plan plan, Args args) {
            var numbers = plan.read(Text.lines(args.get(0) + "/in"))
                    .mapWithRejects(
                            line -> Long.parseLong(line), RejectLimit.ofCount(FILES), NumberFormatException.class);
            numbers.accepted().write(Text.values(args.get(0) + "/numbers"), "parity", number -> number % 2);
            numbers.accepted().groupBy(number -> number % 2).count().write(Text.table(args.get(0) + "/counts"));
            numbers.rejects().write(Text.values(args.get(0) + "/rejects"));
        }
    }

    @BeforeAll
    static void start() throws IOException {
        server = CLOSER.add(new ObjectServer(ObjectServer.Kind.MINIO));
        proxy = CLOSER.add(new FaultyProxy(server));
        CLOSER.add(proxy.useInThisJvm());
        rondo = CLOSER.add(Rondo.embedded(Map.of()));
    }

    @AfterAll
    static void stop() {
        CLOSER.close();
    }

    @BeforeEach
    void writeInput() {
        proxy.reset();
        bucket = server.newBucket();
        for (int file = 0; file < FILES; file++) {
            String numbers = IntStream.range(file * NUMBERS_PER_FILE, (file + 1) * NUMBERS_PER_FILE)
                    .mapToObj(number -> number + "\n")
                    .collect(Collectors.joining());
            server.put(bucket, "in/" + file, numbers + "word " + file + "\n");
        }
    }

    private List<String> lines(String output) throws IOException {
        return String.join("", BucketJobs.read("s3://" + bucket + "/" + output))
                .lines()
                .sorted()
                .toList();
    }

    private void givesTheResults(List<FaultyProxy.Rule> faults) throws Exception {
        rondo.run(Parities.class, "s3://" + bucket);
        faults.forEach(fault -> assertTrue(fault.hits() > 0));
        proxy.heal();
        int all = FILES * NUMBERS_PER_FILE;
        assertEquals(IntStream.range(0, all).mapToObj(String::valueOf).sorted().toList(), lines("numbers"));
        assertEquals(all / 2, lines("numbers/parity=1").size());
        assertEquals(List.of("0\t" + all / 2, "1\t" + all / 2), lines("counts"));
        List<String> rejects = lines("rejects");
        assertEquals(FILES, rejects.size());
        IntStream.range(0, FILES)
                .forEach(file -> assertTrue(rejects.toString().contains("word " + file), rejects::toString));
        assertEquals(List.of(), server.pendingUploads(bucket));
        assertEquals(
                List.of(),
                server.keys(bucket).stream()
                        .filter(key -> !key.matches("in/.*|.*/(part-.*|_SUCCESS)"))
                        .toList());
    }

    @Test
    void throttlingCutBodiesLostRepliesAndErrorsWithinA200ChangeNothing() throws Exception {
        List<Consumer<FaultyProxy.Rule>> kinds = List.of(
                FaultyProxy.Rule::slowDown,
                FaultyProxy.Rule::errorWithin200,
                rule -> rule.cutBody(20),
                FaultyProxy.Rule::loseReply);
        List<FaultyProxy.Rule> faults = new ArrayList<>();
        for (String operation : List.of(
                "ListObjectsV2",
                "GetObject",
                "PutObject",
                "CreateMultipartUpload",
                "UploadPart",
                "CompleteMultipartUpload")) {
            for (int i = 0; i < kinds.size(); i++) {
                // The rehearsal and the run's record would use up the faults.
                FaultyProxy.Rule rule = proxy.on(request -> request.operation().equals(operation)
                                && (request.key().isEmpty() || request.key().matches("in/.*|.*/(part-.*|_SUCCESS)")))
                        .nth(i + 1);
                kinds.get(i).accept(rule);
                faults.add(rule);
            }
        }
        givesTheResults(faults);
    }

    @Test
    void aDelayOfEachRequestChangesNothing() throws Exception {
        givesTheResults(List.of(proxy.on(request -> true).delay(Duration.ofMillis(100))));
    }

    /** The proxy lists empty objects, with the real ones on the first, a middle and the last page. */
    @Test
    void aLongListingChangesNothing() throws Exception {
        int pages = Math.max(FILES, Integer.getInteger("rondo.keys", 10_000) / KEYS_PER_PAGE);
        List<String> real = Pattern.compile("<Contents>.*?</Contents>")
                .matcher(server.send("GET", "/" + bucket, Map.of("list-type", "2"), new byte[0])
                        .text())
                .results()
                .map(MatchResult::group)
                .toList();
        List<FaultyProxy.Rule> faults = new ArrayList<>();
        for (int page = 0; page < pages; page++) {
            StringBuilder xml = new StringBuilder(
                            "<ListBucketResult><IsTruncated>" + (page + 1 < pages) + "</IsTruncated>")
                    .append("<NextContinuationToken>" + (page + 1) + "</NextContinuationToken>");
            for (int key = 0; key < KEYS_PER_PAGE; key++) {
                xml.append("<Contents><Key>in/empty-" + page + "-" + key
                        + "</Key><Size>0</Size><ETag>e</ETag></Contents>");
            }
            int file = List.of(0, pages / 2, pages - 1).indexOf(page);
            xml.append(file < 0 ? "" : real.get(file)).append("</ListBucketResult>");
            String token = page == 0 ? "" : String.valueOf(page);
            faults.add(proxy.on(request -> asksForPage(request, token)).answer(Reply.xml(200, xml.toString())));
        }
        faults.add(proxy.on(request -> asksForPage(request, "1")).nth(1).errorWithin200());
        faults.add(proxy.on(request -> asksForPage(request, "2")).nth(1).cutBody(5_000));
        givesTheResults(faults);
    }

    private static boolean asksForPage(Request request, String token) {
        return request.query().getOrDefault("prefix", "").equals("in/")
                && request.query().getOrDefault("continuation-token", "").equals(token);
    }
}
