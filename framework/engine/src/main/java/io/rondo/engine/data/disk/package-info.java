/** Files of this machine as inputs and outputs of jobs. */
package io.rondo.engine.data.disk;
