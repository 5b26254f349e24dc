/**
 * The classes that Spark itself loads and serialises. They use nothing else of Rondo, which has a class loader of its
 * own.
 */
package io.rondo.spark.shared;
