/** Lays out a directed graph in layers, by Sugiyama's method. It knows neither jobs nor markup. */
package io.rondo.web.graph;
