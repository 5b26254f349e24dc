package io.rondo.mapreduce.writable;

import io.rondo.api.IllegalPlan;
import io.rondo.dfs.hadoop.JobFileSystems;
import java.lang.reflect.Constructor;
import java.lang.reflect.Modifier;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.hadoop.conf.Configurable;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.io.NullWritable;
import org.apache.hadoop.io.Writable;

/** Makes Writables, as Hadoop does before it reads into one. */
public final class Writables {
    private Writables() {}

    /** Empty unless the class is a Writable with a constructor without parameters. */
    public static Optional<Supplier<Writable>> maker(Class<?> type) {
        if (type == NullWritable.class) {
            return Optional.of(NullWritable::get);
        }
        if (!Writable.class.isAssignableFrom(type) || Modifier.isAbstract(type.getModifiers())) {
            return Optional.empty();
        }
        Constructor<? extends Writable> constructor;
        try {
            constructor = type.asSubclass(Writable.class).getDeclaredConstructor();
        } catch (NoSuchMethodException e) {
            return Optional.empty();
        }
        constructor.setAccessible(true);
        Configuration conf = new Configuration();
        JobFileSystems.inherit(conf);
        return Optional.of(() -> make(constructor, conf));
    }

    private static Writable make(Constructor<? extends Writable> constructor, Configuration conf) {
        try {
            Writable made = constructor.newInstance();
            if (made instanceof Configurable configurable) {
                configurable.setConf(conf);
            }
            return made;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("The constructor of " + constructor.getName() + " has failed.", e);
        }
    }

    /**
     * Refuses a class of a job that brings its own Hadoop, whose Writable and formats are not the ones that Rondo calls.
     */
    public static void refuseOtherHadoop(Class<?> type) {
        try {
            if (Class.forName(Writable.class.getName(), false, type.getClassLoader()) != Writable.class) {
                throw new IllegalPlan(
                        type.getName() + " cannot be used with HadoopFormats, since the job's jars bring a"
                                + " Hadoop of their own. Rondo supplies it: give Hadoop's artifacts the scope provided.");
            }
        } catch (ClassNotFoundException ofTheJdkOrTheEngine) {
            // It knows no Hadoop at all.
        }
    }

    public static IllegalArgumentException cannotBeNull(Class<?> writable) {
        return new IllegalArgumentException("A key or value is null, which a " + writable.getSimpleName()
                + " cannot hold. Filter such records out, or give them a value.");
    }
}
