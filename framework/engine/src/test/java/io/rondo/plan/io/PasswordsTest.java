package io.rondo.plan.io;

import static org.junit.jupiter.api.Assertions.assertEquals;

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
    @ValueSource(strings = {"rondo://a:7000/logs/day=1", "key=id", "tokens=5", "passwords.txt"})
    void otherArgumentsStay(String word) {
        assertEquals(word, Passwords.hiddenIn(word));
    }
}
