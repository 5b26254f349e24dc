/** What the API asks of the engine, which it finds on the class path. Programs do not use it. */
package io.rondo.plan.spi;
