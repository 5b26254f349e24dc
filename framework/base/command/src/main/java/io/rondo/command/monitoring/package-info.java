/** The port on which a daemon serves {@code /metrics} and {@code /health}; the only user of Prometheus' library. */
package io.rondo.command.monitoring;
