package io.rondo.cli;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.rondo.api.io.ByteRange;
import io.rondo.api.io.InputFile;
import io.rondo.base.integration.Integrations;
import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.dfs.storage.Storages;
import io.rondo.engine.data.storage.BucketStorage;
import io.rondo.engine.data.storage.Storage.Entry;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The part of the {@link TrainingRun} that reads a bucket, since loading the SDK's classes from their jars takes a second.
 * This process serves the bucket itself, on loopback, and the user's settings for AWS play no part.
 */
final class TrainingBucket {
    private static final String HOST = "127.0.0.1";
    private static final String LISTING = """
            <ListBucketResult xmlns="s3"><EncodingType>url</EncodingType><IsTruncated>false</IsTruncated>
            <Contents><Key>in/file</Key><Size>1</Size><ETag>"e"</ETag>
            <LastModified>2000-01-01T00:00:00.000Z</LastModified></Contents></ListBucketResult>""";
    private static final String MISSING = "<Error><Code>NoSuchKey</Code></Error>";

    private TrainingBucket() {}

    static void run(Path directory) throws IOException {
        if (!Integrations.installed().schemes().contains("s3")) {
            return; // as when the training runs on copies of the engine's jars
        }
        try (ServerSocket listener = new ServerSocket(0, 0, InetAddress.getByName(HOST))) {
            new DaemonThreads("training-bucket")
                    .newThread(() -> serve(listener))
                    .start();
            Map.of(
                            "aws.endpointUrlS3", "http://" + HOST + ":" + listener.getLocalPort(),
                            "aws.region", "us-east-1",
                            "aws.accessKeyId", "training",
                            "aws.secretAccessKey", "training",
                            "aws.profile", "default",
                            "aws.configFile", directory.resolve("none").toString(),
                            "aws.sharedCredentialsFile",
                                    directory.resolve("none").toString(),
                            "aws.disableEc2Metadata", "true",
                            "aws.defaultsMode", "legacy")
                    .forEach(System::setProperty);
            BucketStorage storage = (BucketStorage) Storages.withoutStore().of("s3:");
            // This sends nothing. It comes before the property, which would keep the SDK from reading the environment.
            storage.warmUp("s3://training");
            System.setProperty("http.nonProxyHosts", HOST);
            read(storage, "s3://training");
        }
    }

    private static void read(BucketStorage bucket, String root) throws IOException {
        bucket.stat(root + "/in");
        bucket.get(root + "/none");
        for (Entry entry : bucket.listTree(root + "/in")) {
            bucket.stat(entry.uri());
            try (InputFile file = bucket.open(bucket.blocks(entry).get(0))) {
                file.willRead(List.of(new ByteRange(0, 1)));
                file.read(0, new byte[1], 0, 1);
            }
        }
    }

    private static void serve(ServerSocket listener) {
        while (!listener.isClosed()) {
            try (Socket client = listener.accept()) {
                BufferedReader lines = new BufferedReader(new InputStreamReader(client.getInputStream(), US_ASCII));
                String request = String.join(
                        "\n", lines.lines().takeWhile(line -> !line.isEmpty()).toList());
                client.getOutputStream().write(answer(request).getBytes(US_ASCII));
            } catch (IOException ended) {
                // The client asks again, unless the training is over.
            }
        }
    }

    private static String answer(String request) {
        boolean listing = request.contains("list-type=");
        boolean found = listing || request.contains("/in/file ");
        String body = listing ? LISTING : found ? "x" : MISSING;
        return "HTTP/1.1 " + (found ? "200 OK" : "404 Not Found") + "\r\nConnection: close\r\nETag: \"e\"\r\n"
                + "Last-Modified: Sat, 01 Jan 2000 00:00:00 GMT\r\nContent-Length: " + body.length() + "\r\n\r\n"
                + (request.startsWith("HEAD") ? "" : body);
    }
}
