/** The idle cores that a task borrows. Formats use them too, so they lie below the engine. Not part of the API. */
package io.rondo.plan.cores;
