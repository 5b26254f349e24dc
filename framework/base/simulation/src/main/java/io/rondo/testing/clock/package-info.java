/** A clock that tests move by hand: {@link io.rondo.testing.clock.ManualClock}. */
package io.rondo.testing.clock;
