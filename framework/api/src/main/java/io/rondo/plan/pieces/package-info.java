/** Single files that several tasks encode. */
package io.rondo.plan.pieces;
