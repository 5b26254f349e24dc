package io.rondo.engine.planned.analysis;

/** When an analysis reads the values that a function has captured. */
enum Moment {
    /** Its answer must hold in every task, whenever that runs. */
    AT_SUBMISSION,
    /** Just before the task that asks calls the function. */
    IN_TASK
}
