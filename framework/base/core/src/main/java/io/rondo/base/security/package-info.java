/**
 * Authentication between processes. {@link io.rondo.base.security.Secrets} holds the secrets of roles; {@link
 * io.rondo.base.security.Authenticator} checks the callers of each server.
 */
package io.rondo.base.security;
