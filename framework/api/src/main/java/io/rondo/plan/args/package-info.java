/** What the API and the engine share about a program's arguments. Not for programs. */
package io.rondo.plan.args;
