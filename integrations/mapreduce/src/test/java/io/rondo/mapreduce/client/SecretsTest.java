package io.rondo.mapreduce.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.client.engine.ReproducibleJar;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.hadoop.conf.Configuration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecretsTest {
    private static Configuration with(String key, String value) {
        Configuration conf = new Configuration(false);
        conf.set(key, value);
        return conf;
    }

    private static Map<String, String> secrets(Configuration conf, Path... jars) throws IOException {
        return Secrets.in(conf, new JarredSettings(List.of(jars)));
    }

    @Test
    void oneRefusalNamesAllAndItsAdviceWorks() throws Exception {
        Configuration conf = with("ftp.password", "x");
        conf.set("queue.uri", "amqp://guest:x@host/");
        conf.set("mapreduce.job.stored-properties", "other");
        String message =
                assertThrows(Refusals.Refused.class, () -> secrets(conf)).getMessage();
        assertTrue(message.endsWith("-D mapreduce.job.stored-properties=other,queue.uri,ftp.password."), message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"crawler.xml", "classes/crawler.xml", "lib/inner.jar", "copied-default.xml"})
    void whatTheJobsJarHasIsNoSecret(String entry, @TempDir Path directory) throws Exception {
        Configuration defaults = with("ftp.password", "nobody@example.com");
        defaults.set("queue.uri", "amqp://guest:guest@host/");
        ByteArrayOutputStream xml = new ByteArrayOutputStream();
        defaults.writeXml(xml);
        Path jar = directory.resolve("job.jar");
        Path inner = directory.resolve("inner.jar");
        ReproducibleJar.write("crawler.xml", xml.toByteArray(), inner);
        ReproducibleJar.write(entry, entry.endsWith(".jar") ? Files.readAllBytes(inner) : xml.toByteArray(), jar);
        Configuration conf = new Configuration(false);
        defaults.forEach(
                one -> conf.set(one.getKey(), one.getValue(), entry.startsWith("copied") ? null : "crawler.xml"));

        assertEquals(Map.of(), secrets(conf, jar));
        assertThrows(Refusals.Refused.class, () -> secrets(conf));
        conf.set("ftp.password", "my own", "crawler.xml");
        assertThrows(Refusals.Refused.class, () -> secrets(conf, jar));
    }

    @Test
    void aSecretThatTasksMayNeedIsRefusedUnlessItIsAllowed() throws Exception {
        for (Map.Entry<String, String> secret : Map.of(
                        "mask.secret", "salt",
                        "es.net.http.auth.pass", "x",
                        "mongo.input.uri", "mongodb://ann:x@host/db",
                        "mapreduce.jdbc.url", "jdbc:postgresql://ann:x@host/db",
                        "stream.addenvironment", "A=1 AWS_SECRET_ACCESS_KEY=x")
                .entrySet()) {
            Configuration conf = with(secret.getKey(), secret.getValue());
            assertThrows(Refusals.Refused.class, () -> secrets(conf), secret.getKey());
            conf.set("mapreduce.job.stored-properties", secret.getKey());
            assertEquals(Map.of(), secrets(conf));
        }
    }

    @Test
    void keysOfFileSystemsAreLeftOutAndVariablesStay() throws Exception {
        assertEquals(Map.of("fs.s3a.secret.key", "x"), secrets(with("fs.s3a.secret.key", "x")));
        assertEquals(Map.of(), secrets(with("mapreduce.map.env", "A=1,PASSWORD=${env.P}")));
        assertEquals(Map.of(), secrets(with("in", "rondo://host:1/a,rondo://host:1/b@c")));
    }
}
