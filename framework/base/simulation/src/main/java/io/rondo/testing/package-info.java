/** Test tools for all other modules and for authors of jobs, for whom {@link io.rondo.testing.driver} is enough. */
package io.rondo.testing;
