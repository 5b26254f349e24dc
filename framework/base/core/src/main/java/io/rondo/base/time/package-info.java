/** A clock that tests can replace, and pauses between retries. */
package io.rondo.base.time;
