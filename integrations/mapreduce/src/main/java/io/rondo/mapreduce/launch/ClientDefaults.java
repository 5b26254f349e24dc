package io.rondo.mapreduce.launch;

import io.rondo.base.config.SettingKey;
import io.rondo.base.error.RondoException;
import io.rondo.base.integration.Integrations;
import io.rondo.client.engine.MainLauncher.Launch;
import io.rondo.dfs.hadoop.HadoopLogin;
import io.rondo.mapreduce.classes.LibraryOrder;
import io.rondo.mapreduce.client.Refusals;
import io.rondo.mapreduce.client.RondoProvider;
import io.rondo.mapreduce.job.LocalFiles;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.mapreduce.Cluster;
import org.apache.hadoop.mapreduce.MRConfig;
import org.apache.hadoop.mapreduce.MRJobConfig;

/** Puts what the command line says into every {@code Configuration} that the program makes, after the site's files. */
final class ClientDefaults {
    private static final String RESOURCE = "rondo-submit.xml";
    private static final String STREAMING_JAR = "stream.shipped.hadoopstreaming";

    private ClientDefaults() {}

    /**
     * The loader must be the thread's context class loader.
     *
     * @return whether the cluster's store has become the default file system
     */
    static boolean install(Launch launch, ClientClassLoader loader) throws IOException {
        String framework = launch.properties().getOrDefault(MRConfig.FRAMEWORK_NAME, RondoProvider.FRAMEWORK);
        if (!framework.equals(RondoProvider.FRAMEWORK)) {
            throw RondoException.user(
                    "bad-setting",
                    "bin/submit runs jobs on Rondo, so " + MRConfig.FRAMEWORK_NAME + " cannot be " + framework
                            + ". Leave it out.");
        }
        addHadoopsResources();
        Configuration site = new Configuration();
        Configuration given = new Configuration(false);
        given.set(MRConfig.FRAMEWORK_NAME, RondoProvider.FRAMEWORK);
        LocalFiles.choose(site, given);
        nameStreamingJar(site, given);
        launch.settings().given().forEach(given::set);
        if (launch.settings().has(SettingKey.QUEUE)) { // or the site's queue would win over --queue
            given.set(MRJobConfig.QUEUE_NAME, launch.settings().text(SettingKey.QUEUE));
        }
        if (asksForJobsLibraries(System.getenv()) && site.get(LibraryOrder.KEY) == null) {
            given.setBoolean(LibraryOrder.KEY, true);
        }
        launch.properties().forEach(given::set);

        // As on a cluster of Hadoop. A path without a scheme would otherwise name another file on each worker.
        boolean inStore =
                launch.onCluster() && given.get(FileSystem.FS_DEFAULT_NAME_KEY) == null && !namesFileSystem(site);
        if (inStore) {
            String first = launch.settings().text(SettingKey.CLUSTER).split(",", -1)[0];
            given.set(FileSystem.FS_DEFAULT_NAME_KEY, "rondo://" + first.strip());
        }
        try (OutputStream out = Files.newOutputStream(loader.generated().resolve(RESOURCE))) {
            given.writeXml(out);
        }
        given.forEach(property -> site.set(property.getKey(), property.getValue()));
        Refusals.checkSecurity(site);
        loader.setOrder(LibraryOrder.of(site));
        Configuration.addDefaultResource(RESOURCE);
        extendClassPath(loader.site());
        HadoopLogin.ensure();
        return inStore;
    }

    /** Hadoop's scripts take any value for yes. */
    private static boolean asksForJobsLibraries(Map<String, String> environment) {
        return Stream.of("HADOOP_USER_CLASSPATH_FIRST", "HADOOP_USE_CLIENT_CLASSLOADER")
                .anyMatch(name -> !environment.getOrDefault(name, "").isEmpty());
    }

    /** Hadoop adds each when its first class is loaded, and it would then override ours. */
    private static void addHadoopsResources() {
        try {
            // This also fixes the class loader in which it looks for frameworks.
            Class.forName(Cluster.class.getName(), true, Cluster.class.getClassLoader());
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException("a class that is loaded cannot be found", e);
        }
        List.of("hdfs-default.xml", "hdfs-rbf-default.xml", "hdfs-site.xml", "hdfs-rbf-site.xml")
                .forEach(Configuration::addDefaultResource);
    }

    /** Streaming would take the path of its jar from a URL, and keep the escapes of spaces in it. */
    private static void nameStreamingJar(Configuration site, Configuration given) {
        if (site.get(STREAMING_JAR) == null) {
            Integrations.installed().jars().stream()
                    .filter(jar -> jar.getFileName().toString().contains("hadoop-streaming"))
                    .findFirst()
                    .ifPresent(jar -> given.set(STREAMING_JAR, jar.toString()));
        }
    }

    private static boolean namesFileSystem(Configuration site) {
        String[] sources;
        try {
            sources = site.getPropertySources(FileSystem.FS_DEFAULT_NAME_KEY);
        } catch (RuntimeException e) {
            throw RondoException.user(
                    "settings-unreadable", "Hadoop's configuration cannot be read: " + e.getMessage());
        }
        return sources != null && !List.of(sources).contains("core-default.xml");
    }

    /** Programs that compile code or start a JVM expect Hadoop in this property. */
    private static void extendClassPath(List<Path> site) {
        Stream<Path> hadoop = Integrations.installed().jars().stream()
                .filter(jar ->
                        jar.getParent().endsWith("hadoop") || jar.getParent().endsWith("mapreduce"));
        System.setProperty(
                "java.class.path",
                Stream.concat(
                                Stream.of(System.getProperty("java.class.path")),
                                Stream.concat(hadoop, site.stream()).map(Path::toString))
                        .collect(Collectors.joining(File.pathSeparator)));
    }
}
