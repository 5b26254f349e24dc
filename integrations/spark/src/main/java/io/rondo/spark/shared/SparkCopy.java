package io.rondo.spark.shared;

/** The main class for {@code spark-submit --class} whose arguments are those of {@code rondo copy}. See {@link SparkMain}. */
public final class SparkCopy {
    private SparkCopy() {}

    public static void main(String[] args) throws Exception {
        SparkMain.run("io.rondo.cli.CopyCommand", "copy", args);
    }
}
