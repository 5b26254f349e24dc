package io.rondo.engine.planned.io;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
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
