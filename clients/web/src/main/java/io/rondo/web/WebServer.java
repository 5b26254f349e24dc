package io.rondo.web;

import io.rondo.base.error.RondoException;
import io.rondo.base.net.HttpListener;
import io.rondo.base.net.HttpListener.Admission;
import io.rondo.base.net.HttpReply;
import io.rondo.base.rpc.Address;
import io.rondo.base.security.Certificates;
import io.rondo.base.security.Secrets;
import io.rondo.web.html.Html;
import io.rondo.web.html.Page;
import io.rondo.web.html.Widgets;
import io.rondo.web.pages.ClusterClients;
import io.rondo.web.pages.Parameters;
import io.rondo.web.pages.Routes;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves {@code GET} and {@code HEAD} requests for the pages and for {@code /webhdfs/v1/…}. Changes nothing. */
public final class WebServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(WebServer.class);
    private static final String WEBHDFS = "/webhdfs/v1";

    /** Headers of all replies, so that browsers never run a file as a page. A {@link Page} brings its own policy. */
    private static final Map<String, String> SECURITY_HEADERS = Map.of(
            "Content-Security-Policy",
            "default-src 'none'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
            "X-Content-Type-Options",
            "nosniff",
            "Referrer-Policy",
            "no-referrer",
            "Cross-Origin-Resource-Policy",
            "same-origin",
            "Cache-Control",
            "private, no-store");

    private final Visitors visitors;
    private final String scheme;
    private final BooleanSupplier healthy;
    private final List<String> hosts;
    private final HttpListener listener;
    private final Address address;

    /** @param host the announced host with certificates; else another name of this host */
    WebServer(
            Address bind,
            String host,
            Optional<Certificates> certificates,
            Visitors visitors,
            BooleanSupplier healthy) {
        this.healthy = healthy;
        if (certificates.isEmpty()) {
            Secrets.requireLoopback(bind.host());
        }
        String advertised =
                certificates.map(own -> own.advertised(bind.host(), host)).orElse(bind.host());
        this.visitors = visitors;
        this.scheme = certificates.isPresent() ? "https" : "http";
        this.hosts = certificates
                .map(own -> own.current().own().hosts())
                .orElse(List.of(bind.host(), host, "localhost", "127.0.0.1", "[::1]"));
        this.listener = new HttpListener(bind, certificates, this::admit);
        this.address = new Address(advertised, listener.port());
    }

    /**
     * Starts a server without TLS, on loopback.
     *
     * @param host another name of this host
     * @param token the token that requests must contain; if it is empty, all requests are accepted
     * @param healthy the answer of {@code /health}; must not block
     */
    public static WebServer start(
            Address bind, String host, String token, ClusterClients cluster, BooleanSupplier healthy) {
        return new WebServer(bind, host, Optional.empty(), Visitors.withToken(token, cluster), healthy);
    }

    public Address address() {
        return address;
    }

    private Admission admit(HttpListener.Request sent) {
        boolean program = sent.target().startsWith(WEBHDFS);
        try {
            WebRequest request = WebRequest.of(sent);
            if (request.path().equals("/health")) {
                return new Admission.Immediate(secured(
                        healthy.getAsBoolean()
                                ? HttpReply.text(200, "text/plain", "yes\n")
                                : HttpReply.text(503, "text/plain", "no\n")));
            }
            request.requireHost(hosts);
            Visitors.Visitor visitor = visitors.identify(sent, request.token(program));
            if (!List.of("GET", "HEAD").contains(sent.method())) {
                throw new HttpError(405, "UnsupportedOperationException", "This server only reads the store.");
            }
            return new Admission.Admitted(
                    visitor.name(), visitor.check(), () -> secured(answer(request, visitor.cluster(), program)));
        } catch (HttpError e) {
            return new Admission.Immediate(secured(refused(e, program)));
        }
    }

    private static HttpReply secured(HttpReply reply) {
        Map<String, String> headers = new HashMap<>(SECURITY_HEADERS);
        headers.putAll(reply.headers());
        return new HttpReply(reply.status(), headers, reply.length(), reply.content());
    }

    private HttpReply answer(WebRequest request, ClusterClients cluster, boolean program) {
        try {
            return route(request, cluster);
        } catch (HttpError e) {
            return refused(e, program);
        } catch (RondoException e) {
            return refused(HttpError.of(e), program);
        } catch (IOException | RuntimeException e) {
            LOG.warn("a request could not be served", e);
            return refused(new HttpError(500, "IOException", "The request could not be served."), program);
        }
    }

    private static HttpReply refused(HttpError refusal, boolean program) {
        HttpReply refused = program ? WebHdfs.refused(refusal) : page(refusal).reply(refusal.status());
        return switch (refusal.status()) {
            case 401 -> refused.with("WWW-Authenticate", "Basic realm=\"rondo\", charset=\"UTF-8\"");
            case 405 -> refused.with("Allow", "GET, HEAD");
            default -> refused;
        };
    }

    /** The page of an outage is live, so it turns into the wanted one when the cluster is back. */
    private static Page page(HttpError refusal) {
        String title = switch (refusal.status()) {
            case 401, 403 -> "Not allowed";
            case 404 -> "Not found";
            case 503 -> "The cluster does not answer";
            default -> "Not served";
        };
        return Page.of(
                null,
                title,
                refusal.status() == 503,
                Html.tag("h1", title),
                Widgets.notice("failed", refusal.getMessage()));
    }

    private HttpReply route(WebRequest request, ClusterClients cluster) throws IOException {
        String path = request.path();
        if (isBelow(path, WEBHDFS)) {
            return "GETDELEGATIONTOKEN".equalsIgnoreCase(request.query().get("op"))
                    ? WebHdfs.token(visitors.delegate(request.sent()))
                    : new WebHdfs(cluster.store(), cluster.namespace())
                            .answer(inStore(path, WEBHDFS), request.query(), request.url(scheme));
        }
        if (isBelow(path, FilePages.ROOT)) {
            return new FilePages(cluster.store())
                    .answer(
                            inStore(path, FilePages.ROOT),
                            new Parameters(request.query()),
                            request.header("Range"),
                            request.header("If-Range"));
        }
        return Routes.page(WebPath.names(path), new Parameters(request.query()), cluster)
                .orElseThrow(() -> HttpError.missing("There is no such page."))
                .reply(200);
    }

    private static boolean isBelow(String path, String root) {
        return path.equals(root) || path.startsWith(root + "/");
    }

    private static String inStore(String path, String root) {
        return "/" + String.join("/", WebPath.names(path.substring(root.length())));
    }

    @Override
    public void close() {
        listener.close();
    }
}
