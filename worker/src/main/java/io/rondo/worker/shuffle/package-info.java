/**
 * Serves map outputs to the tasks of later stages, and fetches them. Start with {@link io.rondo.worker.shuffle.Fetcher}
 * and {@link io.rondo.worker.shuffle.MapOutputService}.
 *
 * <h2>Rules of fetching</h2>
 *
 * <ul>
 *   <li>The master notes each change of an output's location once, in a {@code LocationLog}. A task process follows
 *       that log for all its reducers ({@code StageLocations}).
 *   <li>A worker serves 192 streams at once, but at least four for each job, and begins no further segment of a stream
 *       after ten seconds. The reducer asks again for the rest, which is no failure.
 *   <li>A reducer resumes a broken stream. After three tries without progress it reports the outputs, and waits until
 *       their maps have run again.
 *   <li>A reducer whose requests take more than a second keeps following the log. It leaves a worker as soon as the outputs
 *       are lost or elsewhere, even in the middle of a stream, and reports nothing.
 * </ul>
 */
package io.rondo.worker.shuffle;
