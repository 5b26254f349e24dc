/** Issues, renews and revokes certificates. Bouncy Castle encodes them, and the JDK signs them. */
package io.rondo.authority;
