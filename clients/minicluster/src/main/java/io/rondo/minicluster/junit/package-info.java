/** Gives tests of job authors a minicluster; see {@link io.rondo.minicluster.junit.MiniClusterTest}. */
package io.rondo.minicluster.junit;
