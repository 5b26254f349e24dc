package io.rondo.mapreduce;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.client.engine.ReproducibleJar;
import io.rondo.mapreduce.classes.HadoopClassLoader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Parts of Hadoop look for a job's classes beside their own. These classes are in the job's jar only. */
@Tag("slow")
class JobClassesTest {
    private static final String SOURCE = """
            import java.sql.*;
            import org.apache.hadoop.conf.Configuration;
            import org.apache.hadoop.io.*;
            import org.apache.hadoop.mapreduce.lib.db.DBConfiguration;
            public class Own extends IntWritable implements java.io.Serializable {
                public static void driver() throws Exception {
                    Configuration conf = new Configuration(false);
                    DBConfiguration.configureDB(conf, "Own$Source", "jdbc:own:");
                    new DBConfiguration(conf).getConnection();
                }
                public static void tuple() throws Exception {
                    copy(new org.apache.hadoop.mapreduce.lib.join.TupleWritable(new Writable[] {new Own()}));
                    copy(new org.apache.hadoop.mapred.join.TupleWritable(new Writable[] {new Own()}));
                }
                static void copy(Writable value) throws Exception {
                    byte[] bytes = WritableUtils.toByteArray(value);
                    value.readFields(new java.io.DataInputStream(new java.io.ByteArrayInputStream(bytes)));
                }
                public static void serializable() throws Exception {
                    Configuration conf = new Configuration(false);
                    conf.setClassLoader(Own.class.getClassLoader());
                    conf.set("io.serializations", "org.apache.hadoop.io.serializer.JavaSerialization");
                    org.apache.hadoop.util.ReflectionUtils.copy(conf, new Own(), null);
                }
                public static class Source implements Driver {
                    static {
                        try {
                            DriverManager.registerDriver(new Source());
                        } catch (SQLException e) {
                            throw new Error(e);
                        }
                    }
                    public Connection connect(String url, java.util.Properties given) {
                        return !acceptsURL(url) ? null : (Connection) java.lang.reflect.Proxy.newProxyInstance(
                                Own.class.getClassLoader(), new Class<?>[] {Connection.class}, (a, b, c) -> null);
                    }
                    public boolean acceptsURL(String url) { return url.equals("jdbc:own:"); }
                    public DriverPropertyInfo[] getPropertyInfo(String url, java.util.Properties given) { return null; }
                    public int getMajorVersion() { return 1; }
                    public int getMinorVersion() { return 0; }
                    public boolean jdbcCompliant() { return false; }
                    public java.util.logging.Logger getParentLogger() { return null; }
                }
            }
            """;

    @TempDir
    static Path directory;

    @BeforeAll
    static void buildJar() throws IOException {
        Path classes = directory.resolve("classes");
        String source = Files.writeString(directory.resolve("Own.java"), SOURCE).toString();
        assertEquals(
                0,
                ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-proc:none", "-d", classes.toString(), source));
        ReproducibleJar.write(ReproducibleJar.filesOf(classes), directory.resolve("job.jar"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"driver", "tuple", "serializable"})
    void hadoopFindsTheJobsOwn(String kind) throws Exception {
        try (HadoopClassLoader loader = HadoopClassLoader.of(
                List.of(directory.resolve("job.jar")), List.of(), getClass().getClassLoader())) {
            loader.loadClass("Own").getMethod(kind).invoke(null);
        }
    }
}
