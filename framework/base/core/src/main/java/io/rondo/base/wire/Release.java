package io.rondo.base.wire;

import java.util.Objects;

/** The version that daemons report to operators. What a daemon can read is decided by its {@link FeatureLevels}. */
public final class Release {
    /** The version in the jar's manifest. Classes outside a jar have none. */
    public static final String VERSION =
            Objects.requireNonNullElse(Release.class.getPackage().getImplementationVersion(), "development");

    private Release() {}

    /** Returns the text to show for a daemon that reported {@code version}, which is null or empty up to 0.4.0. */
    public static String describe(String version) {
        return version == null || version.isEmpty() ? "0.4.0 or older" : version;
    }
}
