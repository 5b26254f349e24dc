package io.rondo.tests.processes;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Range;
import io.rondo.api.Text;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import javax.net.ssl.SSLSocketFactory;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileSystem;

/** Programs with one task, which writes its process's id and what it has found. Arguments: a word, and the output. */
final class Habits {
    private Habits() {}

    abstract static class Habit implements Program {
        abstract String act(String word) throws Exception;

        @Override
        public void define(Plan plan, Args args) {
            String word = args.get(0);
            plan.read(Range.of(1, 1))
                    .mapWithKey((number, none) -> ProcessHandle.current().pid() + " " + act(word))
                    .write(Text.table(args.get(1)));
        }
    }

    public static final class Plain extends Habit {
        @Override
        String act(String word) {
            return word;
        }
    }

    /** Hadoop caches a file system with the settings of its first user. */
    public static final class Umask extends Habit {
        @Override
        String act(String mask) throws Exception {
            Configuration conf = new Configuration();
            conf.set("fs.permissions.umask-mode", mask);
            Path file = Path.of("side").toAbsolutePath();
            FileSystem.getLocal(conf)
                    .create(new org.apache.hadoop.fs.Path(file.toUri()))
                    .close();
            return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
        }
    }

    public static final class Ciphers extends Habit {
        @Override
        String act(String word) {
            return List.of(((SSLSocketFactory) SSLSocketFactory.getDefault()).getDefaultCipherSuites())
                    .toString();
        }
    }

    /** The JDK reads this property once. */
    public static final class ChosenCipher extends Habit {
        @Override
        String act(String cipher) {
            System.setProperty("jdk.tls.client.cipherSuites", cipher);
            return new Ciphers().act("");
        }
    }

    public static final class Property extends Habit {
        @Override
        String act(String name) {
            return System.getProperty(name);
        }
    }

    public static final class RelativeFile extends Habit {
        @Override
        String act(String name) throws Exception {
            String text = Files.readString(Path.of(name));
            Files.createFile(Path.of("made-by-task"));
            return text;
        }
    }
}
