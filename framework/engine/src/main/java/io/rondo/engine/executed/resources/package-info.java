/** What an attempt may use and what it has used: memory, scratch files and time. */
package io.rondo.engine.executed.resources;
