package io.rondo.tests.pages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.local.TestJob;
import io.rondo.base.config.Settings;
import io.rondo.base.lifecycle.Closer;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.PeerRole;
import io.rondo.base.text.Quantities;
import io.rondo.dfs.client.FileStore;
import io.rondo.examples.Sales;
import io.rondo.jobmaster.client.JobMasterClient;
import io.rondo.jobmaster.client.protocol.AttemptRun;
import io.rondo.jobmaster.client.protocol.ClientProtocol.WorkerInfo;
import io.rondo.jobmaster.client.protocol.QueueProtocol;
import io.rondo.jobmaster.client.protocol.QueueRule;
import io.rondo.minicluster.MiniCluster;
import io.rondo.minicluster.MiniClusterSettings;
import io.rondo.tests.processes.ChildJvm;
import io.rondo.web.WebServer;
import io.rondo.web.pages.ClusterClients;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** The pages of a real cluster in Chromium. {@code -Drondo.screenshots=DIR} saves a picture of each. */
@Tag("full")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class PagesInBrowserTest {
    private static final int TASKS = Integer.getInteger("rondo.tasks", 100_000);
    private static final int WIDE = 1_280;
    private static final int PHONE = 375;
    private static final Closer CLOSER = new Closer();
    private static Browser browser;
    private static MiniCluster cluster;
    private static String site;

    @BeforeAll
    static void start() throws Exception {
        browser = CLOSER.add(new Browser());
        cluster = CLOSER.add(MiniCluster.start(MiniClusterSettings.small()
                .with(1, 3, 3)
                .with(Settings.of(Map.of(
                        "rondo.slots",
                        "2",
                        "rondo.worker-timeout",
                        "4s",
                        "rondo.replication",
                        "2",
                        "rondo.dead-after",
                        "5s")))));
        site = serve(cluster, CLOSER);
        browser.screen(WIDE, 900, "light");
    }

    private static String serve(MiniCluster shown, Closer closer) {
        ClusterClients clients = new ClusterClients(
                shown.store(), shown.protocols().jobs(), shown.protocols().namespace());
        return "http://rondo:token@"
                + closer.add(WebServer.start(new Address("127.0.0.1", 0), "localhost", "token", clients, () -> true))
                        .address();
    }

    @AfterAll
    static void stop() {
        CLOSER.close();
    }

    private static void assertShows(String selector, String text) throws IOException {
        String shown = browser.text(selector);
        assertTrue(shown.contains(text), shown);
    }

    /** Checks what must hold for each page: it fits the screen, has no foreign markup, and causes no complaint. */
    private static void inspect(String name) throws IOException {
        for (int width : List.of(PHONE, WIDE)) {
            browser.screen(width, 900, "light");
            photograph(name, width);
            assertEquals(
                    width,
                    browser.evaluate("document.documentElement.scrollWidth").asInt(),
                    name);
        }
        assertEquals(0, browser.count("img"));
        assertEquals(List.of(), browser.complaints());
    }

    private static void photograph(String name, int width) throws IOException {
        String directory = System.getProperty("rondo.screenshots");
        if (directory != null) {
            for (String scheme : List.of("dark", "light")) {
                browser.screen(
                        width, browser.evaluate("document.body.scrollHeight").asInt(), scheme);
                Files.write(Path.of(directory, name + "-" + width + "-" + scheme + ".png"), browser.screenshot());
            }
        }
    }

    /** Returns the file's URI. */
    private static String store(String name, String text) throws IOException {
        byte[] input = text.getBytes(StandardCharsets.UTF_8);
        try (FileStore.StoreOutput out = cluster.store().create("/" + name, true)) {
            out.write(input, 0, input.length);
        }
        return "rondo:/" + name;
    }

    private static String runFailing(String name, String file, String line) throws IOException {
        String input = store(file, "12\n" + line + "\n");
        return cluster.outcome(TestJob.of(ShownJobs.Failing.class, "rondo:/prices", input, name)
                        .setting("db.password", "hunter2"))
                .job();
    }

    @Test
    @Order(1)
    @Tag("smoke")
    void aFailedJobShowsItsFailureAndLeadsToTheLog() throws IOException {
        browser.open(site + "/jobs/" + runFailing("Import prices", "prices.txt", "4,99"));
        assertShows("#failure", "NumberFormatException");
        assertShows("#failure", "prices.txt");
        assertShows("#settings", "db.password***");
        assertShows("#graph g.failed", "read rondo:/prices.txt");
        assertShows("#graph g.failed", "map Prices ShownJobs.java:");
        browser.await("#timeline rect.failed");
        inspect("failed");
        browser.click("#failure a");
        browser.await("//*[@id='log'][contains(., 'parsing 4,99')]");
        assertShows("#steps", "map Prices [objects: a Mapper takes one at a time] ShownJobs.java:");
        inspect("attempt");
    }

    @Test
    @Order(2)
    void theGraphOfAJoinLeadsToItsProgramAndCountsWhatFlows() throws IOException {
        String customers = store("customers.csv", "id,name,country\n" + lines(200, i -> i + ",n" + i + ",c" + i % 4));
        String orders = store("orders.csv", "customer,amount\n" + lines(5_000, i -> i % 200 + "," + i));
        String job = cluster.run(TestJob.of(Sales.class, orders, customers, "rondo:/sales", "rondo:/top"))
                .job();
        browser.open(site + "/jobs/" + job);
        assertShows("#graph .stage", "read rondo:/customers.csv Sales.java:");
        assertShows("#graph .edge:has(.broadcast)", "map2 gets a broadcast from map: 200 records");
        assertShows("#graph .skipped", "join (hash)");
        assertShows("#graph .lines", "broadcast: each task reads all");
        assertShows("#graph details", "shuffle from map2: 40 records");
        assertShows("#reduce2 h2", "top → write rondo:/top Sales.java:");
        assertShows("#timeline .legend", "map2 (read rondo:/orders.csv → top, Sales.java:");
        assertShows("#map2 .steps .rows", "5,000 rows");
        assertShows("#map2 p", "garbage collection");
        assertGraphFits(5);
        assertEquals(0, browser.count("#graph svg.graph + small"), "all edges are drawn");
        inspect("sales");
    }

    @Test
    @Order(2)
    void aLargeGraphFitsEachWindow() throws IOException {
        cluster.protocols()
                .jobs()
                .changeQueues(new QueueProtocol.ChangeQueues(
                        List.of(QueueRule.parse(List.of("held", "limit=0"))), List.of(), false));
        String job = cluster.submit(
                TestJob.of(ShownJobs.Branching.class, "rondo:/branches").setting("rondo.queue", "held"));
        browser.open(site + "/jobs/" + job);
        assertGraphFits(cluster.protocols().jobs().status(job).stages().size());
        inspect("branches");
        cluster.protocols().jobs().kill(job, "Its graph was seen.");
    }

    private static String lines(int count, IntFunction<String> line) {
        return IntStream.range(0, count).mapToObj(line).collect(Collectors.joining("\n", "", "\n"));
    }

    /** Each stage is shown once, within the window and large enough to read, and its text stays above its bar. */
    private static void assertGraphFits(int stages) throws IOException {
        for (int width : List.of(PHONE, 800, 1_000, WIDE)) {
            browser.screen(width, 900, "light");
            int good = browser.evaluate("""
                    [...document.querySelectorAll('#graph .node')].filter(node => {
                      const box = node.getBoundingClientRect();
                      const text = node.parentNode.querySelector('.stage p:last-child').getBoundingClientRect();
                      const bar = node.parentNode.querySelector('.track').getBoundingClientRect();
                      return box.left >= 0 && box.right <= innerWidth && box.width >= 230 && text.bottom <= bar.top;
                    }).length""").asInt();
            assertEquals(stages, good, "at " + width);
        }
    }

    @Test
    @Order(2)
    void aSkewedJobNamesItsLargePartition() throws IOException {
        browser.open(site + "/jobs/"
                + cluster.run(TestJob.of(ShownJobs.Skewed.class, "rondo:/totals"))
                        .job());
        assertShows("#why", "A large partition");
        assertShows("#why", "Stage: reduce (reduce Totals → count, ShownJobs.java:");
        assertEquals(3, browser.count("#graph .wide .node"));
        assertShows("#graph .edge", "1,200 records");
        inspect("skewed");
        String task = browser.text("#why").replaceFirst(".*?Task (\\d) of stage reduce .*", "$1");
        browser.click("#reduce h2 a");
        assertShows("#attempts td", "reduce-0000" + task);
        inspect("attempts");
    }

    @Test
    @Order(2)
    void aStuckAttemptShowsItsStackAndHeap(@TempDir Path directory) throws IOException {
        Path gate = directory.resolve("gate");
        String job =
                cluster.submit(TestJob.of(ShownJobs.Stuck.class, "rondo:/stuck").setting("gate", gate));
        browser.open(site + "/jobs/" + job + "/attempts");
        browser.await("//td/a[contains(., 'reduce-00000-0')]");
        browser.open(site + "/jobs/" + job);
        browser.await("//*[@id='reduce'][contains(., 'reduce-00000-0 has run for')]");
        assertShows("#reduce", "0 finished tasks");
        assertShows("#why", "The job is in stage reduce");
        inspect("stuck");
        browser.open(site + "/jobs/" + job + "/attempts/reduce-00000-0");
        browser.await("//*[@id='stack'][contains(., 'Gated.setup(ShownJobs.java:')]");
        assertShows("#stack p", "heap ");
        inspect("stack");
        Files.createFile(gate);
        browser.await("h1 .succeeded");
        assertShows("#steps .rows", "7 rows");
        assertEquals(0, browser.count("#stack"));
    }

    @Test
    @Order(3)
    void thePageOfAHugeJobStaysSmallAndReachesEachAttempt() throws IOException {
        try (Closer closer = new Closer()) {
            MiniCluster large = closer.add(MiniCluster.start(MiniClusterSettings.small()
                    .with(1, 1, 0)
                    .with(Settings.of(Map.of("rondo.keep-jobs", "2", "rondo.worker-timeout", "1h")))));
            String job = large.submit(TestJob.of(ShownJobs.Wide.class, "rondo:/sweep", TASKS));
            String page = serve(large, closer) + "/jobs/" + job;
            InstantWorkers.finishMaps(
                    new JobMasterClient(
                            List.of(large.master().orElseThrow()),
                            large.protocols().rpc(PeerRole.WORKER)),
                    TASKS);
            visitHugeJob(page);
            inspect("huge");
            large.protocols().jobs().kill(job, "Its maps have left no outputs.");
            browser.await("h1 .killed");
            visitHugeJob(page);
            findLastAttempt();
        }
    }

    private static void visitHugeJob(String page) throws IOException {
        browser.open(page);
        System.out.println(
                "A visit with " + TASKS + " tasks: "
                        + browser.evaluate(
                                "performance.getEntriesByType('navigation').map(it => `${Math.round(it.duration)} ms, ${it.decodedBodySize} bytes`)"));
        assertShows("#map", Quantities.count(TASKS, "finished task"));
        assertTrue(browser.count("*") < 5_000);
    }

    private static void findLastAttempt() throws IOException {
        browser.click("#timeline h2 a");
        browser.click("a[rel=next]");
        assertShows(".pager", "page 2 ");
        browser.type("/" + (TASKS - 1) + Browser.ENTER);
        browser.await("//td/a[contains(., '" + (TASKS - 1) + "-0')]");
    }

    @Test
    @Order(4)
    void aRunningJobIsFollowedToItsEndWithoutLosingTheFocus(@TempDir Path directory) throws IOException {
        Path gate = directory.resolve("gate");
        String job = cluster.submit(TestJob.of(ShownJobs.Eventful.class, "rondo:/sessions")
                .setting("gate", gate)
                .setting("rondo.speculation", true));
        browser.open(site + "/jobs/" + job);
        browser.evaluate("document.querySelector('#timeline h2 a').focus()");
        browser.await("#timeline rect.speculative");
        browser.await("#timeline rect.failed");
        browser.await("#timeline rect.cancelled");
        List<AttemptRun> attempts =
                cluster.protocols().jobs().profile(job).timeline().attempts();
        String rescuer = attempts.stream()
                .filter(AttemptRun::speculative)
                .findFirst()
                .orElseThrow()
                .worker();
        String holder = cluster.protocols().jobs().workers().stream()
                .filter(worker -> !worker.worker().equals(rescuer))
                .max(Comparator.comparingInt(WorkerInfo::outputs))
                .orElseThrow()
                .worker();
        cluster.stopWorker(Integer.parseInt(holder.split("-", -1)[1]));
        browser.await("#timeline rect.lost");
        assertShows("h1", "running");
        inspect("running");
        Files.createFile(gate);
        browser.await("h1 .succeeded");
        browser.await("#live[hidden]");
        assertShows(":focus", "and logs");
    }

    @Test
    @Order(5)
    void aJobOfAClosedQueueSaysWhatItWaitsFor() throws IOException {
        cluster.protocols()
                .jobs()
                .changeQueues(new QueueProtocol.ChangeQueues(
                        List.of(QueueRule.parse(List.of("nightly", "limit=0"))), List.of(), false));
        cluster.submit(TestJob.of(ShownJobs.Wide.class, "rondo:/later", 40).setting("rondo.queue", "nightly"));
        browser.open(site + "/queues");
        assertShows("#queues", "nightly");
        browser.await("//*[@id='jobs']//small[contains(., 'limit')]");
        inspect("queues");
        browser.type("1");
        browser.await("form");
        inspect("jobs");
    }

    @Test
    @Order(6)
    void workersNodesAndFilesAreShown() throws IOException {
        browser.open(site + "/workers");
        assertShows("#workers", "iB free");
        assertShows("#workers", "feature level ");
        inspect("workers");
        browser.type("4");
        assertShows("#ring", "33%");
        assertEquals(3, browser.count("#nodes tbody tr"));
        inspect("store");
        cluster.store().mkdirs("/logs/" + "long".repeat(50));
        browser.type("5");
        browser.click("//a[.='logs/']");
        assertShows("#files", "longlong");
        inspect("files");
    }

    @Test
    @Order(7)
    void theKeyboardFindsAJobWhoseMarkupStaysText() throws IOException {
        runFailing(ShownJobs.MARKUP, ShownJobs.MARKUP, ShownJobs.MARKUP);
        browser.open(site);
        browser.type("/<IMG" + Browser.ENTER);
        browser.await("input[value='<IMG']");
        assertEquals(1, browser.count("#jobs tbody tr"));
        browser.type("j" + Browser.ENTER);
        assertShows("#failure", ShownJobs.MARKUP);
        assertShows("h1", ShownJobs.MARKUP);
        assertShows("#graph details", ShownJobs.MARKUP);
        inspect("markup");
        String background = "getComputedStyle(document.body).backgroundColor";
        String light = browser.evaluate(background).asText();
        browser.type("t");
        assertNotEquals(light, browser.evaluate(background).asText());
    }

    @Test
    @Order(8)
    void aStoppedNodeIsReported() throws IOException {
        int stopped = (cluster.leadingNode() + 1) % 3;
        browser.open(site + "/store");
        cluster.stopNode(stopped);
        String node = browser.text("#nodes tr:has(.lost) b");
        browser.await("//*[@id='ring'][contains(., '50%')]");
        assertShows(".notice", "No report from " + node);
        inspect("node-lost");
    }

    @Test
    @Order(9)
    void theAddressThatTheMiniclusterPrintsOpensItsPages(@TempDir Path data) throws Exception {
        List<String> words = ChildJvm.command("io.rondo.minicluster.command.MiniClusterCommand");
        words.addAll(List.of("--data", data.toString()));
        Process command = new ProcessBuilder(words).redirectErrorStream(true).start();
        try {
            String printed = command.inputReader()
                    .lines()
                    .takeWhile(line -> !line.startsWith("ready "))
                    .collect(Collectors.joining(" "));
            browser.open(printed.replaceFirst(".*Pages at (\\S+).*", "$1"));
            assertShows("#jobs", "No jobs yet");
        } finally {
            command.destroy();
            command.waitFor();
        }
        browser.await("//*[@id='live'][.='No answer']");
        assertShows("#stale", "The cluster does not answer. This page shows how things were at ");
    }
}
