package io.rondo.mapreduce.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Map;
import org.apache.hadoop.conf.Configuration;
import org.junit.jupiter.api.Test;

class SecretsTest {
    private static Configuration with(String key, String value) {
        Configuration conf = new Configuration(false);
        conf.set(key, value);
        return conf;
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
            assertThrows(Refusals.Refused.class, () -> Secrets.in(conf), secret.getKey());
            conf.set("mapreduce.job.stored-properties", secret.getKey());
            assertEquals(Map.of(), Secrets.in(conf));
        }
    }

    @Test
    void keysOfFileSystemsAreLeftOutAndVariablesStay() throws Exception {
        assertEquals(Map.of("fs.s3a.secret.key", "x"), Secrets.in(with("fs.s3a.secret.key", "x")));
        assertEquals(Map.of(), Secrets.in(with("mapreduce.map.env", "A=1,PASSWORD=${env.P}")));
        assertEquals(Map.of(), Secrets.in(with("in", "rondo://host:1/a,rondo://host:1/b@c")));
    }
}
