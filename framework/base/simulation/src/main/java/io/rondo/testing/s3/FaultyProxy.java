package io.rondo.testing.s3;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Stands in front of an {@link ObjectServer}, records requests, and fails those that rules name:
 *
 * <pre>{@code
 * proxy.on("UploadPart").times(3).slowDown();
 * proxy.on(request -> request.key().endsWith("_SUCCESS")).nth(2).after(process::destroyForcibly).loseReply();
 * }</pre>
 */
public final class FaultyProxy implements Endpoint, AutoCloseable {
    private final ObjectServer server;
    private final ServerSocket listener = new ServerSocket(0, 256, InetAddress.getByName(ObjectServer.HOST));
    private final ExecutorService threads = Executors.newCachedThreadPool(task -> {
        Thread thread = new Thread(task, "faulty-proxy");
        thread.setDaemon(true);
        return thread;
    });
    private final Set<Socket> clients = ConcurrentHashMap.newKeySet();
    private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
    private final List<Rule> rules = new ArrayList<>();
    private final List<Request> requests = new ArrayList<>();

    public FaultyProxy(ObjectServer server) throws IOException {
        this.server = server;
        threads.execute(this::accept);
    }

    @Override
    public URI endpoint() {
        return URI.create("http://" + ObjectServer.HOST + ":" + listener.getLocalPort());
    }

    /** Adds a rule for the requests of one {@link Request#operation()}. */
    public Rule on(String operation) {
        return on(request -> request.operation().equals(operation));
    }

    public synchronized Rule on(Predicate<Request> matches) {
        Rule rule = new Rule(matches);
        rules.add(rule);
        return rule;
    }

    /** Forgets the rules. */
    public synchronized void heal() {
        rules.clear();
    }

    /** Forgets the rules and the requests. */
    public synchronized void reset() {
        rules.clear();
        requests.clear();
    }

    /** All requests in the order of their arrival, also those that did not reach the server. */
    public synchronized List<Request> requests() {
        return List.copyOf(requests);
    }

    public List<Request> requests(String operation) {
        return requests().stream()
                .filter(request -> request.operation().equals(operation))
                .toList();
    }

    /** Sends a recorded request to the server again, past all rules. */
    public Reply replay(Request request) {
        return server.send(request);
    }

    private void accept() {
        try {
            while (true) {
                Socket client = listener.accept();
                clients.add(client);
                threads.execute(() -> serve(client));
            }
        } catch (IOException | RejectedExecutionException closed) {
            // The proxy was closed.
        }
    }

    private void serve(Socket client) {
        try (client) {
            client.setTcpNoDelay(true);
            InputStream in = new BufferedInputStream(client.getInputStream());
            OutputStream out = client.getOutputStream();
            for (boolean open = true; open; ) {
                open = answer(Request.read(in, out), out);
            }
        } catch (IOException | UncheckedIOException | InterruptedException gone) {
            // The client, the server or the proxy has ended, and the others see a closed connection.
        } catch (Exception | AssertionError e) {
            failures.add(e);
        } finally {
            clients.remove(client);
        }
    }

    /** Returns whether the connection stays open. */
    private boolean answer(Request request, OutputStream out) throws Exception {
        Exchange exchange = new Exchange(request);
        List<Rule> applying = record(request);
        for (Rule rule : applying) {
            exchange.apply(rule.before);
        }
        if (exchange.reply == null && !exchange.lost) {
            exchange.reply = server.send(exchange.request);
        }
        for (Rule rule : applying) {
            exchange.apply(rule.after);
        }
        if (exchange.lost) {
            return false;
        }
        int whole = request.method().equals("HEAD") ? 0 : exchange.reply.body().length;
        exchange.reply.write(out, Math.min(whole, exchange.bytesOfBody));
        return exchange.bytesOfBody >= whole;
    }

    private synchronized List<Rule> record(Request request) {
        requests.add(request);
        return rules.stream().filter(rule -> rule.count(request)).toList();
    }

    /** Fails if one of the test's hooks did. */
    @Override
    public void close() throws IOException {
        listener.close();
        threads.shutdownNow();
        for (Socket client : clients) {
            client.close();
        }
        if (!failures.isEmpty()) {
            throw new AssertionError("The proxy or a hook failed", failures.peek());
        }
    }

    /** A test's own action. It may block, which holds up only its request. */
    public interface Hook {
        void run() throws Exception;
    }

    private interface Fault {
        void apply(Exchange exchange) throws Exception;
    }

    private static final class Exchange {
        Request request;
        Reply reply;
        boolean lost;
        int bytesOfBody = Integer.MAX_VALUE;

        Exchange(Request request) {
            this.request = request;
        }

        void apply(List<Fault> faults) throws Exception {
            for (Fault fault : faults) {
                fault.apply(this);
            }
        }
    }

    /** What happens to matching requests: to all of them, unless {@link #nth} or {@link #times} comes first. */
    public static final class Rule {
        private final Predicate<Request> matches;
        private final List<Fault> before = new CopyOnWriteArrayList<>();
        private final List<Fault> after = new CopyOnWriteArrayList<>();
        private int first = 1;
        private int times = Integer.MAX_VALUE;
        private int seen;
        private int hits;

        private Rule(Predicate<Request> matches) {
            this.matches = matches;
        }

        private synchronized boolean count(Request request) {
            if (!matches.test(request) || ++seen < first || hits == times) {
                return false;
            }
            hits++;
            return true;
        }

        /** Only the matching request with this number, counted from 1. */
        public Rule nth(int number) {
            return from(number).times(1);
        }

        /** Spares the matching requests before the one with this number. */
        public synchronized Rule from(int number) {
            first = number;
            return this;
        }

        public synchronized Rule times(int count) {
            times = count;
            return this;
        }

        /** How many requests the rule has applied to. */
        public synchronized int hits() {
            return hits;
        }

        /** Runs before the server has the request, which it then gets unless the rule also loses it. */
        public Rule before(Hook hook) {
            return add(before, exchange -> hook.run());
        }

        /** Runs after the server has acted, and before the client has the reply. */
        public Rule after(Hook hook) {
            return add(after, exchange -> hook.run());
        }

        public Rule delay(Duration delay) {
            return before(() -> Thread.sleep(delay.toMillis()));
        }

        /** Answers in the server's stead. */
        public Rule answer(Reply reply) {
            return answer(request -> reply);
        }

        public Rule answer(Function<Request, Reply> replies) {
            return add(before, exchange -> exchange.reply = replies.apply(exchange.request));
        }

        public Rule slowDown() {
            return answer(Reply.error(503, "SlowDown"));
        }

        public Rule errorWithin200() {
            return answer(Reply.error(200, "InternalError"));
        }

        /** The server gets nothing. */
        public Rule empty200() {
            return answer(Reply.empty());
        }

        /** The server acts, and the client gets this reply. */
        public Rule replaceReply(Reply reply) {
            return add(after, exchange -> exchange.reply = reply);
        }

        /** Hangs up, and the server gets nothing. */
        public Rule loseRequest() {
            return add(before, exchange -> exchange.lost = true);
        }

        /** Hangs up after the server has acted. */
        public Rule loseReply() {
            return add(after, exchange -> exchange.lost = true);
        }

        /** Announces the reply's whole body, and hangs up after this many bytes of it. */
        public Rule cutBody(int bytes) {
            return add(after, exchange -> exchange.bytesOfBody = bytes);
        }

        /** Announces the reply's whole body, and hangs up in the middle of it. */
        public Rule cutBodyInHalf() {
            return add(after, exchange -> exchange.bytesOfBody = exchange.reply.body().length / 2);
        }

        /** Acts like a server that ignores {@code If-Match} and {@code If-None-Match}. */
        public Rule dropConditions() {
            return dropHeaders("if-.*");
        }

        /** The server gets the request without the headers whose names match, signed with its own key and region. */
        public Rule dropHeaders(String names) {
            return add(before, exchange -> exchange.request = exchange.request.without(names));
        }

        private Rule add(List<Fault> faults, Fault fault) {
            faults.add(fault);
            return this;
        }
    }
}
