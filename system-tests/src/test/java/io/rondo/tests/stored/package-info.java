/**
 * Opens what earlier releases have really stored: the archives in {@code src/test/resources/stored}, which {@code
 * .ci/stored-data} makes.
 */
package io.rondo.tests.stored;
