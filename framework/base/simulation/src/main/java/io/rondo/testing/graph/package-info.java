/** Random programs of many stages, with results that are computed without the engine. */
package io.rondo.testing.graph;
