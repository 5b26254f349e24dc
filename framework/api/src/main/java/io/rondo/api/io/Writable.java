package io.rondo.api.io;

/**
 * The earlier name of {@link OutputFile}.
 *
 * @deprecated use {@link OutputFile}
 */
@Deprecated
public interface Writable extends OutputFile {}
