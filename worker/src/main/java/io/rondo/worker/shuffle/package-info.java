/**
 * Serves map outputs to the tasks of later stages, and fetches them. Start with {@link io.rondo.worker.shuffle.Fetcher}
 * and {@link io.rondo.worker.shuffle.MapOutputService}.
 */
package io.rondo.worker.shuffle;
