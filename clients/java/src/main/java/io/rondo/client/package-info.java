/**
 * Runs programs from Java: from a service, a test or a {@link io.rondo.client.Workflow}. Begin with
 * {@link io.rondo.client.Rondo}.
 */
package io.rondo.client;
