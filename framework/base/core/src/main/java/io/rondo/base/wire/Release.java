package io.rondo.base.wire;

import java.util.Objects;

/** The version that daemons report to operators. What a daemon can read is decided by its {@link FeatureLevels}. */
public final class Release {
    /** The version in the jar's manifest. Classes outside a jar have none. */
    public static final String VERSION =
            Objects.requireNonNullElse(Release.class.getPackage().getImplementationVersion(), "development");

    private Release() {}
}
