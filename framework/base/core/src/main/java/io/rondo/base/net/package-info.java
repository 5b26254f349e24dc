/** What all listeners and connections share: TLS, limits on connections, the threads of Netty, and an HTTP server. */
package io.rondo.base.net;
