/** What runs of jobs in one thread and in memory are made of, for tests of jobs and of the engine. */
package io.rondo.plan.local;
