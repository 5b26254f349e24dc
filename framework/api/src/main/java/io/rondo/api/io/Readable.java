package io.rondo.api.io;

/**
 * The earlier name of {@link InputFile}.
 *
 * @deprecated use {@link InputFile}
 */
@Deprecated
@SuppressWarnings("JavaLangClash") // the name was released
public interface Readable extends InputFile {}
