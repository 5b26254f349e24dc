package io.rondo.formats.file;

import io.rondo.api.IllegalPlan;
import java.util.ServiceLoader;

/** Finds the reader of a format whose library is an integration. Asking the job's class loader is what loads its jars. */
public final class Libraries {
    private Libraries() {}

    /** Throws {@link IllegalPlan} if the artifact is not there. */
    public static <T> T provider(Class<T> service, String artifact) {
        return ServiceLoader.load(service)
                .findFirst()
                .or(() -> ServiceLoader.load(service, service.getClassLoader()).findFirst())
                .orElseThrow(() -> new IllegalPlan(
                        "This format needs io.rondo:" + artifact + ". Add it to the class path, or to the job's jar."));
    }
}
