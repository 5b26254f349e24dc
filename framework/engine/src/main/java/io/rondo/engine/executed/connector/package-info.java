/** What the engine offers to the sources and sinks of its own integrations. */
package io.rondo.engine.executed.connector;
