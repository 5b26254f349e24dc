/**
 * Unit tests of mappers and reducers without a cluster and without files; start with {@link
 * io.rondo.testing.driver.MapDriver}. Keys and values pass through the engine's codecs, and byte views are overwritten
 * once they are no longer valid. {@link io.rondo.testing.driver.JobDriver} tests a whole job on small files.
 */
package io.rondo.testing.driver;
