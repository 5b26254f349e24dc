/** How encoded records are partitioned, grouped and looked up, the same in every engine. */
package io.rondo.engine.data.shuffle;
