package io.rondo.engine.planned.io;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PasswordsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "jdbc:postgresql://db/shop?sslpassword=%s",
                "jdbc:mysql://db/shop?password2=%s",
                "jdbc:sqlserver://db;accessToken=%s",
                "jdbc:sqlserver://db;Password =%s",
                "jdbc:mysql://ann:%s@db/shop",
                "jdbc:oracle:thin:ann/%s@db",
                "https://blob/file?sig=%s",
                "--api-key=%s",
                "client_secret=%s"
            })
    void secretsBecomeStars(String form) {
        assertEquals(form.formatted("***"), Passwords.hiddenIn(form.formatted("hunter2")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "in|--password|%s|out",
                "-db.Password|%s",
                "--secret-access-key|%s",
                "--token|%s|--api-key|%s",
                "--user ann --password %s --port 1",
                "--password:%s",
                "{password: %s }",
                "--password=%s|out"
            })
    void secretsOfArgumentsBecomeStars(String form) {
        assertEquals(
                words(form.replace("%s", "***")), Passwords.hiddenInArguments(words(form.replace("%s", "hunter2"))));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "jdbc:postgresql://db/shop?user=ann&password=sesame",
                "jdbc:sqlserver://db;accessToken=eyJ0eXAi.x",
                "jdbc:mysql://ann:sesame@db/shop",
                "jdbc:oracle:thin:ann/sesame@db",
                "--url=https://blob/file?sig=ab12cd34%3D",
                "in|--db-password|sesame",
                "--password=sesame",
                "--token|ghp_a1b2c3",
                "host=db user=ann password=sesame",
                "opts=-Xmx1g -Ddb.password=sesame",
                "token=none,password=sesame",
                "-Dapi.token=s3cr3t",
                "-Djavax.net.ssl.keyStorePassword=sesame",
                "{\"user\": \"ann\", \"password\": \"sesame\"}"
            })
    void certainSecretsAreFoundAndNotRepeated(String form) {
        assertFalse(Passwords.firstIn(words(form)).orElseThrow().contains("sesame"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Failed password for root",
                "grep|password|logs",
                "password=",
                "--token|the",
                "password=\\w+",
                "password=(.*)",
                "--type=password=String",
                "https://ann:${env.PW}@host",
                "min.token=100000",
                "--secret|credential=CATALOG_SECRET",
                "--secret|password=PASSWORD",
                "--to-password-env|DATABASE_PASSWORD",
                "--password-file|/run/pw1",
                "--api-key|/etc/key1",
                "--password|--verbose",
                "hash.password=true",
                "db.password=${env.P}",
                "rondo.secrets=/home/ann/bundle1",
                "abfs://data@account/x",
                "jdbc:postgresql://db:5432/shop?user=ann@server",
                "https://host:8080?mail=ann@example.org"
            })
    void otherWordsAreNoCertainSecrets(String form) {
        assertEquals(Optional.empty(), Passwords.firstIn(words(form)));
    }

    @Test
    void onlyTheValueOfAMemberIsHidden() {
        assertEquals(
                List.of("{\"password\": ***, \"day\": 1}"),
                Passwords.hiddenInArguments(List.of("{\"password\": \"a \\\" b\", \"day\": 1}")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"--password-file|pw.txt", "--tokens|5", "secret|out", "in|--password"})
    void otherOptionsKeepTheirValues(String form) {
        assertEquals(words(form), Passwords.hiddenInArguments(words(form)));
    }

    private static List<String> words(String form) {
        return List.of(form.split("\\|"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"rondo://a:7000/logs/day=1", "key=id", "tokens=5", "passwords.txt"})
    void otherArgumentsStay(String word) {
        assertEquals(word, Passwords.hiddenIn(word));
    }
}
