package io.rondo.web;

import io.rondo.base.net.HttpListener;
import io.rondo.web.pages.ClusterClients;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;

/** Finds out who sends a request, and gives access to the cluster with that person's rights. Thread-safe. */
interface Visitors {
    /** @param check throws a RondoException when the visitor's credential is no longer valid */
    record Visitor(String name, Runnable check, ClusterClients cluster) {}

    /**
     * Does not block. Throws an {@link HttpError} if the request is not to be served.
     *
     * @param token from the header {@code Authorization} or the parameter {@code delegation}; empty if there is none
     */
    Visitor identify(HttpListener.Request request, String token);

    /** Returns a token that stands for the request's certificate. Throws an {@link HttpError} if there is none. */
    default String delegate(HttpListener.Request request) {
        throw HttpError.badRequest("Delegation tokens exist only on a cluster with certificates.");
    }

    /**
     * On loopback, all who show one token read as the user who started the server.
     *
     * @param required empty to accept all requests
     */
    static Visitors withToken(String required, ClusterClients cluster) {
        return (request, token) -> {
            if (!required.isEmpty()
                    && !MessageDigest.isEqual(
                            required.getBytes(StandardCharsets.UTF_8), token.getBytes(StandardCharsets.UTF_8))) {
                throw new HttpError(
                        401,
                        "SecurityException",
                        "Show the token. It is in the address that bin/minicluster prints, or in the file that bin/web names.");
            }
            return new Visitor(cluster.store().user(), () -> {}, cluster);
        };
    }
}
