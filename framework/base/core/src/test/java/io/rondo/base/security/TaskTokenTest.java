package io.rondo.base.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.rondo.base.error.RondoException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The token of a task proves its job, and nothing else. */
class TaskTokenTest {
    @TempDir
    Path directory;

    private Secrets worker;

    @BeforeEach
    void generate() {
        Secrets.generate(directory.resolve("all"), List.of("worker", "task", "master"));
        Secrets.share(directory.resolve("all"), directory.resolve("worker"), List.of("worker", "task"));
        worker = Secrets.load(directory.resolve("worker"));
    }

    private Authenticator master() {
        return new Authenticator(Secrets.load(directory.resolve("all")), "master");
    }

    @Test
    void aTokenProvesItsJob() {
        Authenticator task = new Authenticator(Secrets.forTask("j1-2", worker.jobToken("j1-2")), "task");
        assertEquals(new Authenticator.Proof("task", "j1-2"), master().check("p", task.pass("p")));
        assertEquals(
                new Authenticator.Proof("task", "j1-2"),
                new Authenticator(worker, "worker").check("p", task.pass("p")));
    }

    @Test
    void aTokenProvesNoOtherJobAndNoOtherRole() {
        Authenticator other = new Authenticator(Secrets.forTask("j1-3", worker.jobToken("j1-2")), "task");
        assertThrows(RondoException.class, () -> master().check("p", other.pass("p")));
        String pass = new Authenticator(Secrets.forTask("j1-2", worker.jobToken("j1-2")), "task").pass("p");
        assertThrows(RondoException.class, () -> master().check("p", pass.replaceFirst("^task:j1-2", "worker")));
        assertThrows(RondoException.class, () -> master().check("p", pass.replaceFirst("^task:j1-2", "task:j1-3")));
    }

    @Test
    void withoutTheTaskSecretNoTokenIsCreatedOrAccepted() {
        Secrets.share(directory.resolve("all"), directory.resolve("few"), List.of("worker"));
        Secrets few = Secrets.load(directory.resolve("few"));
        assertThrows(RondoException.class, () -> few.jobToken("j1-2"));
        String pass = new Authenticator(Secrets.forTask("j1-2", worker.jobToken("j1-2")), "task").pass("p");
        assertThrows(RondoException.class, () -> new Authenticator(few, "worker").check("p", pass));
        assertThrows(RondoException.class, () -> Secrets.none().jobToken("j1-2"));
    }
}
