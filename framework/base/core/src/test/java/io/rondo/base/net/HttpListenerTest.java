package io.rondo.base.net;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.base.rpc.Address;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class HttpListenerTest {
    private static Socket request(HttpListener server, String person) throws IOException {
        Socket socket = new Socket("127.0.0.1", server.port());
        socket.getOutputStream().write(("GET /" + person + " HTTP/1.1\r\n\r\n").getBytes(StandardCharsets.UTF_8));
        return socket;
    }

    private static String status(HttpListener server, String person) throws IOException {
        try (Socket socket = request(server, person)) {
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8).split(" ", 3)[1];
        }
    }

    @Test
    @Timeout(60)
    void aPersonWhoAbandonsSlowRequestsTakesNoThreadsFromOthers() throws Exception {
        Semaphore begun = new Semaphore(0);
        CompletableFuture<Void> slowStore = new CompletableFuture<>();
        Function<HttpListener.Request, HttpListener.Admission> admit =
                request -> new HttpListener.Admission.Admitted(request.target(), () -> {}, () -> {
                    if (request.target().equals("/eve")) {
                        begun.release();
                        slowStore.join();
                    }
                    return HttpReply.text(200, "text/plain", "");
                });
        try (HttpListener server = new HttpListener(new Address("127.0.0.1", 0), Optional.empty(), admit)) {
            for (int i = 0; i < HttpListener.MAX_THREADS_PER_ACCOUNT; i++) {
                Socket abandoned = request(server, "eve");
                begun.acquire();
                abandoned.close();
            }

            assertEquals("429", status(server, "eve"));
            assertEquals("200", status(server, "ann"));
        } finally {
            slowStore.complete(null);
        }
    }
}
