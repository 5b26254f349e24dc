/**
 * The pages about jobs, queues, workers and the store. They show what the cluster tells their visitor.
 *
 * <p>While a job runs, the summary begins with the stage that it is in. That stage has its panel from its first attempt
 * on. If it has finished no task after five seconds, a finding names its longest attempt, whatever the stage's share of
 * the time.
 *
 * <p>An attempt's time runs from its assignment to its report, by the master's clock. The bytes and records of failed
 * attempts are not kept.
 *
 * <p>A step that ends in a shuffle has its count of rows on the graph's edge, and a step that feeds a union within its
 * stage may have no count.
 */
package io.rondo.web.pages;
