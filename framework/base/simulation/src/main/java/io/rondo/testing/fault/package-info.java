/** Lets tests react at the product's fault points, see {@link io.rondo.testing.fault.Faults}. */
package io.rondo.testing.fault;
