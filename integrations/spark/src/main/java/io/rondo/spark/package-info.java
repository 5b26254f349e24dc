/** Runs jobs on Spark: the driver's side, which plans a job, makes an RDD of each stage, and commits the outputs. */
package io.rondo.spark;
