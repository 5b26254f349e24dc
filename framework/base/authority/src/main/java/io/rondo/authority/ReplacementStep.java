package io.rondo.authority;

/** The steps that replace an authority. Bundles of two neighbouring steps accept each other, so nothing must stop. */
public enum ReplacementStep {
    /** Bundles trust both authorities, and have certificates of the old one. */
    NEW_TRUSTED,
    /** Bundles trust both, and have certificates of the new one. */
    NEW_ISSUES,
    /** Bundles trust only the new one. */
    OLD_DISTRUSTED
}
