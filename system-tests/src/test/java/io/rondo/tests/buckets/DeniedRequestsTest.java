package io.rondo.tests.buckets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.lifecycle.Closer;
import io.rondo.testing.database.Clients;
import io.rondo.testing.s3.FaultyProxy;
import io.rondo.testing.s3.ObjectServer;
import io.rondo.testing.s3.Reply;
import io.rondo.tests.commands.Commands;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A command does not take what it may not read for what is not there. */
@Tag("full")
class DeniedRequestsTest {
    private static final Reply DENIED = Reply.error(403, "AccessDenied");
    private static final Closer CLOSER = new Closer();

    private static ObjectServer server;
    private static FaultyProxy proxy;

    @TempDir
    Path directory;

    private final String bucket = server.newBucket();
    private final String root = "s3://" + bucket;

    @BeforeAll
    static void start() throws IOException {
        server = CLOSER.add(new ObjectServer(ObjectServer.Kind.MINIO));
        proxy = CLOSER.add(new FaultyProxy(server));
        CLOSER.add(proxy.useInThisJvm());
    }

    @AfterAll
    static void stop() {
        CLOSER.close();
    }

    @AfterEach
    void heal() {
        proxy.heal();
    }

    private FaultyProxy.Rule listingsOf(String prefix) {
        return proxy.on(request -> request.query().getOrDefault("prefix", "").startsWith(prefix));
    }

    private String load() {
        return "submit --append --run-id a examples wordcount " + root + "/in " + directory.resolve("out");
    }

    private String strictLoad() {
        return load().replace("--append", "--append --reused-id fail");
    }

    private static String refusalOf(String command) throws Exception {
        return Commands.run(2, command).at("/failure/code").asText();
    }

    @Test
    void aMirrorKeepsDeletedRowsWhetherOrNotItCanListItsPosition() throws Exception {
        Path source = directory.resolve("a.db");
        Path mirror = directory.resolve("b.db");
        String copy = "copy jdbc:sqlite:%s jdbc:sqlite:%s --keep-deleted --incremental %s/position"
                .formatted(source, mirror, root);
        Clients.sqlite(source, "CREATE TABLE t (id int PRIMARY KEY, changed bigint); INSERT INTO t VALUES (1, 1);");
        Commands.run(0, copy);
        Clients.sqlite(source, "DELETE FROM t; INSERT INTO t VALUES (2, 2);");
        Commands.run(0, copy);
        Clients.sqlite(source, "INSERT INTO t VALUES (3, 3);");

        listingsOf("position").answer(DENIED);
        assertEquals("access-denied", refusalOf(copy + " --overwrite"));
        proxy.heal();
        Commands.run(0, copy + " --overwrite");

        assertEquals(List.of("1", "2", "3"), Clients.sqlite(mirror, "SELECT id FROM t ORDER BY id;"));
    }

    @Test
    void anInputThatCannotBeListedIsNoRetryForAStrictLoad() throws Exception {
        server.put(bucket, "in/monday", "one\n");
        Commands.run(0, strictLoad());
        server.put(bucket, "in/tuesday", "two\n");
        listingsOf("in").answer(DENIED);

        assertEquals("access-denied", refusalOf(load()));
        assertTrue(Commands.run(0, load().replace("--append", "--append --reused-id warn"))
                .has("nothingNew"));
    }

    @Test
    void filesThatCannotBeReadAreComparedByNameAndSize() throws Exception {
        server.put(bucket, "in/monday", "one\n");
        Commands.run(0, strictLoad());
        FaultyProxy.Rule reads = proxy.on(request ->
                        request.operation().equals("GetObject") && request.key().startsWith("in/"))
                .answer(DENIED);

        assertTrue(Commands.run(0, strictLoad()).has("nothingNew"));
        assertTrue(reads.hits() > 0);
        server.put(bucket, "in/monday", "three\n");
        assertEquals("run-id-reused", refusalOf(strictLoad()));
    }
}
