/**
 * The packages {@code io.rondo.api} are what every program imports. A {@link io.rondo.api.Program} describes a job on a
 * {@link io.rondo.api.Plan}: sources are read as a {@link io.rondo.api.Dataset}, which is mapped, joined, grouped,
 * reduced and written to sinks. They need only the JDK.
 *
 * <p>Programs may call whatever is not marked {@link io.rondo.api.Internal}, and implement whatever is not marked
 * {@link io.rondo.api.DoNotImplement}.
 */
package io.rondo.api;
