package io.rondo.engine.planned.classloading;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Tells a program's classes from those of its libraries, by how their packages begin. */
public final class Organisations {
    private static final Pattern START = Pattern.compile("(org\\.apache|com\\.github|io\\.github|\\w+)\\.\\w+");

    private Organisations() {}

    /** Such as {@code com.example} or {@code org.apache.avro}. Empty for a class without a package. */
    public static String of(String className) {
        String packageName = className.substring(0, Math.max(0, className.lastIndexOf('.')));
        Matcher start = START.matcher(packageName);
        return start.lookingAt() ? start.group() : packageName;
    }
}
