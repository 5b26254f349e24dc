/** The pages about jobs, queues, workers and the store. They show what the cluster tells their visitor. */
package io.rondo.web.pages;
