/**
 * The steps of a commit for outputs outside Rondo's store. Start with {@link io.rondo.commit.output.ForeignOutput}.
 * Nothing here decides whether a job commits; the jobmaster does.
 */
package io.rondo.commit.output;
