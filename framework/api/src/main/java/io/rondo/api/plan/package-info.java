/** What programs of the first release could use of its planner. Deprecated. */
package io.rondo.api.plan;
