/**
 * Finds the files of inputs, also while other jobs replace them or add to them. Start with {@link
 * io.rondo.engine.planned.listing.JobListing}; {@code InputFiles} has the rules for a path.
 *
 * <p>A listing shows each output of an earlier job whole, or is refused: {@code BucketOutputs} sees to that in a bucket, and
 * {@code Additions} on a file system. A {@code ReplacedInput} tells a job later whether its listing still holds.
 */
package io.rondo.engine.planned.listing;
