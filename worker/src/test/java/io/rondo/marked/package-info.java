/** Stands for an integration, whose frames the tests of failure reports make up. */
@IntegrationRoot(callers = "shuffle")
package io.rondo.marked;

import io.rondo.base.integration.IntegrationRoot;
