/**
 * The operators that a task runs. Start with {@link io.rondo.engine.executed.operator.Operator}, their life cycle, and
 * {@link io.rondo.engine.executed.operator.Operators}, which makes them from a physical plan.
 */
package io.rondo.engine.executed.operator;
