/** What runs the jobs of a client: a cluster, an engine in this process, or another system. */
package io.rondo.client.engine;
