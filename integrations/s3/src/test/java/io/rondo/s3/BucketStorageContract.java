package io.rondo.s3;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.api.io.OutputFile;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.engine.data.storage.BucketStorage;
import io.rondo.engine.data.storage.BucketStorage.PendingFile;
import io.rondo.engine.data.storage.Storage.Entry;
import io.rondo.testing.s3.Endpoint;
import io.rondo.testing.s3.FaultyProxy;
import io.rondo.testing.s3.ObjectServer;
import io.rondo.testing.s3.Reply;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the storage does with any server, behind a proxy that fails on demand. */
@Tag("full")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class BucketStorageContract {
    private static final byte[] ONE = {1};
    private static final byte[] TWO = {2, 2};

    private final BucketStorage storage = new S3Storage();
    private final ObjectServer.Kind kind;
    private ObjectServer server;
    private FaultyProxy proxy;
    private Endpoint.Restore settings;
    private String bucket;
    private String root;

    BucketStorageContract(ObjectServer.Kind kind) {
        this.kind = kind;
    }

    @BeforeAll
    void start() throws IOException {
        server = new ObjectServer(kind);
        proxy = new FaultyProxy(server);
        settings = proxy.useInThisJvm();
    }

    @AfterAll
    void stop() throws IOException {
        if (server != null) {
            settings.close();
            server.close();
            proxy.close();
        }
    }

    @BeforeEach
    void newBucket() {
        proxy.reset();
        bucket = server.newBucket();
        root = "s3://" + bucket;
    }

    private List<String> paths(List<Entry> entries) {
        return entries.stream()
                .map(entry -> entry.uri().substring(root.length()) + (entry.directory() ? "/" : ""))
                .toList();
    }

    private FileSlice whole(String uri) throws IOException {
        return storage.blocks(storage.stat(uri).orElseThrow()).get(0);
    }

    private byte[] read(FileSlice slice) throws IOException {
        try (InputFile file = storage.open(slice)) {
            byte[] bytes = new byte[(int) file.length()];
            for (int at = 0; at < bytes.length; ) {
                at += file.read(at, bytes, at, Math.min(100_000, bytes.length - at));
            }
            return bytes;
        }
    }

    private static byte[] noise(int length) {
        byte[] bytes = new byte[length];
        new Random(length).nextBytes(bytes);
        return bytes;
    }

    private PendingFile upload(String uri, byte[] content) throws IOException {
        try (PendingFile file = storage.beginUpload(uri)) {
            file.write(content, 0, content.length);
            return file;
        }
    }

    private static String refused(String code, Executable call) {
        RondoException refusal = assertThrows(RondoException.class, call);
        assertEquals(code, refusal.code(), refusal::getMessage);
        assertEquals(ErrorKind.USER, refusal.kind());
        assertEquals(null, refusal.getCause());
        assertFalse(refusal.getMessage().contains(ObjectServer.ACCESS_KEY));
        return refusal.getMessage();
    }

    @Test
    void directoriesArePrefixesAndTheirMarkersAreNoFiles() throws IOException {
        assertTrue(storage.stat(root).orElseThrow().directory());
        server.put(bucket, "in/", "");
        for (String key : List.of("in/b", "in/a/x", "in/a-1", "in2/c")) {
            server.put(bucket, key, "text");
        }
        server.put(bucket, "in/empty", "");
        assertEquals(List.of("/in/", "/in2/"), paths(storage.list(root + "/")));
        assertEquals(List.of("/in/a/", "/in/a-1", "/in/b", "/in/empty"), paths(storage.list(root + "/in")));
        assertEquals(List.of("/in/a-1", "/in/a/x", "/in/b", "/in/empty"), paths(storage.listTree(root + "/in")));
        for (Entry entry : storage.list(root + "/in")) {
            assertEquals(Optional.of(entry), storage.stat(entry.uri()));
        }
        assertEquals(storage.stat(root + "/in"), storage.stat(root + "/in/"));
        for (String missing : List.of("/i", "/in/b/", "/in/*", "/in/b," + root + "/in2/c", "/" + "x".repeat(2000))) {
            assertEquals(Optional.empty(), storage.stat(root + missing), missing);
        }
        assertEquals(
                "s3a://" + bucket + "/in2/c",
                new S3aStorage().list("s3a://" + bucket + "/in2").get(0).uri());
    }

    @ParameterizedTest
    @ValueSource(strings = {"a b+c", "100%", "k=N%2FA", "straße 日本😀", "a?b#c&d;e:f", "<'\">*[1]"})
    void keysAreNotEscaped(String name) throws IOException {
        String directory = storage.resolve(root, name);
        String uri = storage.resolve(directory, name);
        storage.put(uri, ONE);
        assertArrayEquals(ONE, server.get(bucket, name + "/" + name));
        assertEquals(name, storage.name(storage.list(root).get(0)));
        assertEquals(List.of(storage.stat(uri).orElseThrow()), storage.list(directory));
        assertArrayEquals(ONE, read(whole(uri)));
        PendingFile file = upload(uri + "2", TWO);
        assertEquals(List.of(file.upload()), storage.uploadsIn(directory));
        assertTrue(storage.complete(file.upload(), file.parts()));
        assertEquals(Optional.of(2L), storage.stat(uri + "2").map(Entry::length));
        storage.delete(List.of(uri, uri + "2", uri + "3"));
        assertEquals(List.of(), storage.listTree(root));
    }

    @Test
    void conditionsHold() throws IOException {
        String uri = root + "/lock";
        assertEquals(Optional.empty(), storage.get(uri));
        assertFalse(storage.putIfMatch(uri, "0123456789abcdef0123456789abcdef", ONE));
        assertTrue(storage.putIfAbsent(uri, ONE));
        assertFalse(storage.putIfAbsent(uri, TWO));
        String identity = storage.get(uri).orElseThrow().identity();
        assertTrue(storage.putIfMatch(uri, identity, TWO));
        assertFalse(storage.putIfMatch(uri, identity, ONE));
        assertArrayEquals(TWO, storage.get(uri).orElseThrow().bytes());
    }

    @Test
    void anUploadAppearsOnlyWhenItIsCompleted() throws IOException {
        PendingFile kept = upload(root + "/out/a/kept", new byte[0]);
        PendingFile lost = upload(root + "/out/lost", ONE);
        upload(root + "/out2/other", ONE);
        assertEquals(List.of(), storage.listTree(root));
        assertEquals(List.of(kept.upload(), lost.upload()), storage.uploadsIn(root + "/out"));
        assertEquals(1, kept.parts().size());
        assertEquals(Optional.of(kept.parts()), storage.partsOf(kept.upload()));

        assertTrue(storage.complete(kept.upload(), kept.parts()));
        storage.abort(kept.upload());
        storage.abort(lost.upload());
        storage.abort(lost.upload());
        assertFalse(storage.complete(lost.upload(), lost.parts()));
        assertEquals(Optional.empty(), storage.partsOf(lost.upload()));
        assertEquals(Optional.empty(), storage.partsOf(kept.upload()));
        assertEquals(List.of("/out/a/kept"), paths(storage.listTree(root)));
        assertEquals(List.of(), storage.uploadsIn(root + "/out"));
    }

    @Test
    void aLargeFileSurvivesLostAnswersAndCutBodies() throws IOException {
        byte[] content = noise((16 << 20) + 300_000);
        proxy.on("UploadPart").nth(2).loseReply();
        proxy.on("CompleteMultipartUpload").nth(1).loseReply();
        try (OutputFile file = storage.create(root + "/large")) {
            file.write(content, 0, 7);
            file.write(content, 7, content.length - 7);
        }
        assertEquals(3, proxy.requests("UploadPart").size());
        proxy.on("GetObject").times(6).cutBody(70_000);
        assertArrayEquals(content, read(whole(root + "/large")));
        assertEquals("bytes=70000-262143", proxy.requests("GetObject").get(1).header("Range"));
    }

    @Test
    void aFileWhoseWriteFailedDoesNotAppear() throws IOException {
        proxy.on("UploadPart").answer(Reply.error(403, "AccessDenied"));
        OutputFile file = storage.create(root + "/broken");
        refused("access-denied", () -> file.write(new byte[17 << 20], 0, 17 << 20));
        proxy.heal();
        assertThrows(IOException.class, file::close);
        assertEquals(List.of(), storage.listTree(root));
        assertEquals(List.of(), storage.uploadsIn(root));
    }

    @Test
    void aServerThatIgnoresRangesIsRefused() throws IOException {
        String uri = root + "/file";
        storage.put(uri, TWO);
        storage.get(uri);
        Reply all = proxy.replay(proxy.requests("GetObject").get(0));
        proxy.on("GetObject").answer(all);
        try (InputFile file = storage.open(whole(uri))) {
            assertTrue(refused("bucket-refused", () -> file.read(1, new byte[1], 0, 1))
                    .contains("ranges"));
        }
    }

    @Test
    void aReplacedFileIsNoticedEvenIfTheServerIgnoresConditions() throws IOException {
        String uri = root + "/file";
        storage.put(uri, TWO);
        FileSlice listed = whole(uri);
        storage.put(uri, new byte[2]);
        String message = "the input " + uri + " was replaced after the job was submitted";
        assertEquals(
                message, assertThrows(IOException.class, () -> read(listed)).getMessage());
        proxy.on("GetObject").dropConditions();
        assertEquals(
                message, assertThrows(IOException.class, () -> read(listed)).getMessage());
        storage.delete(List.of(uri));
        assertEquals(
                message, assertThrows(IOException.class, () -> read(listed)).getMessage());
    }

    @ParameterizedTest
    @ValueSource(strings = {"503", "200", "empty", "lost"})
    void eachRequestIsRepeated(String fault) throws IOException {
        Map<String, Integer> seen = new HashMap<>();
        FaultyProxy.Rule everyOther = proxy.on(request -> seen.merge(request.operation(), 1, Integer::sum) % 2 == 1);
        switch (fault) {
            case "503" -> everyOther.slowDown();
            case "200" -> everyOther.errorWithin200();
            case "empty" -> everyOther.empty200();
            default -> everyOther.loseRequest();
        }
        assertTrue(storage.putIfAbsent(root + "/d/a", ONE));
        assertArrayEquals(ONE, storage.get(root + "/d/a").orElseThrow().bytes());
        assertArrayEquals(ONE, read(whole(root + "/d/a")));
        PendingFile kept = upload(root + "/d/b", TWO);
        storage.abort(upload(root + "/d/c", TWO).upload());
        assertEquals(List.of(kept.upload()), storage.uploadsIn(root + "/d"));
        assertEquals(Optional.of(kept.parts()), storage.partsOf(kept.upload()));
        assertTrue(storage.complete(kept.upload(), kept.parts()));
        storage.delete(List.of(root + "/d/a"));
        assertEquals(List.of("/d/b"), paths(storage.list(root + "/d")));
        assertEquals(Optional.empty(), storage.stat(root + "/d/a"));
    }

    @Test
    void aServerThatConfirmsWithAnEmpty200IsAskedWhatHappened() throws IOException {
        for (String operation :
                List.of("CompleteMultipartUpload", "AbortMultipartUpload", "DeleteObjects", "DeleteObject")) {
            proxy.on(operation).replaceReply(Reply.empty());
        }
        PendingFile kept = upload(root + "/kept", TWO);
        assertFalse(storage.complete(kept.upload(), kept.parts()));
        assertArrayEquals(TWO, server.get(bucket, "kept"));
        storage.abort(upload(root + "/d/aborted", TWO).upload());
        assertEquals(List.of(), storage.uploadsIn(root + "/d"));
        storage.delete(List.of(root + "/kept"));
        assertEquals(List.of(), server.keys(bucket));
    }

    @Test
    void listingsArePagedAndSorted() throws IOException {
        int pages = 3;
        for (int page = 1; page <= pages; page++) {
            String next = page < pages ? "<NextContinuationToken>" + page + "</NextContinuationToken>" : "";
            String token = page == 1 ? "" : String.valueOf(page - 1);
            proxy.on(request -> request.query()
                            .getOrDefault("continuation-token", "")
                            .equals(token))
                    .answer(Reply.xml(
                            200,
                            "<ListBucketResult><IsTruncated>" + (page < pages) + "</IsTruncated>" + next
                                    + "<Contents><Key>d/" + (pages - page) + "</Key><Size>1</Size></Contents>"
                                    + "<CommonPrefixes><Prefix>d/s/</Prefix></CommonPrefixes></ListBucketResult>"));
        }
        assertEquals(List.of("/d/0", "/d/1", "/d/2", "/d/s/"), paths(storage.list(root + "/d")));
    }

    @Test
    void aBulkDeleteThatReportsNothingHasNotSucceeded() throws IOException {
        storage.put(root + "/a", ONE);
        proxy.on("DeleteObjects").times(1).errorWithin200();
        storage.delete(List.of(root + "/a"));
        assertEquals(List.of(), server.keys(bucket));
    }

    @Test
    void anObjectIsReadWholeOnlyUpToALimit() throws IOException {
        storage.put(root + "/a", TWO);
        S3Object object = new S3Storage().object(root + "/a");
        assertArrayEquals(TWO, object.get(2).orElseThrow().bytes());
        assertTrue(refused("bucket-refused", () -> object.get(1)).contains("more than 1 bytes"));
    }

    @Test
    void aKeyThatABulkDeleteLeftIsNoticed() throws IOException {
        storage.put(root + "/a", ONE);
        proxy.on("DeleteObjects")
                .answer(Reply.xml(
                        200, "<DeleteResult><Error><Key>a</Key><Code>AccessDenied</Code></Error></DeleteResult>"));
        proxy.on("DeleteObject").times(1).answer(Reply.error(403, "AccessDenied"));
        assertTrue(refused("access-denied", () -> storage.delete(List.of(root + "/a")))
                .startsWith(root + "/a cannot be deleted"));
        storage.delete(List.of(root + "/a"));
        assertEquals(List.of(), storage.listTree(root));
    }

    @Test
    void aMissingBucketAndWrongKeysAreToldApart() {
        refused("no-such-bucket", () -> storage.stat("s3://missing/a"));
        refused("no-such-bucket", () -> storage.get("s3://missing/a"));
        for (String property : List.of("aws.accessKeyId", "aws.secretAccessKey")) {
            String right = System.setProperty(property, "mistyped");
            try {
                String message = refused("bucket-credentials-wrong", () -> storage.stat(root + "/a"));
                assertEquals(property.contains("secret"), message.contains("AWS_SECRET_ACCESS_KEY"), message);
                assertFalse(message.contains("mistyped"));
            } finally {
                System.setProperty(property, right);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "403, AccessDenied, access-denied",
        "403, RequestTimeTooSkewed, bucket-clock-skew",
        "301, PermanentRedirect, bucket-wrong-region",
        "400, AuthorizationHeaderMalformed, bucket-wrong-region",
        "400, ExpiredToken, bucket-credentials-wrong",
        "501, NotImplemented, bucket-refused"
    })
    void refusalsAreWorded(int status, String answer, String code) {
        proxy.on(request -> true).answer(Reply.error(status, answer));
        assertTrue(refused(code, () -> storage.stat(root + "/a")).startsWith(root + "/a cannot be read: "));
    }
}
