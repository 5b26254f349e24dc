/** A defined program: a graph of steps that names no engine and knows no sizes. */
package io.rondo.plan.graph;
