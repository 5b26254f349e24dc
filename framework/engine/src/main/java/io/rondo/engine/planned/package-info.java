/**
 * What happens to a program at its submitter, after it is recorded. Start with {@link
 * io.rondo.engine.planned.JobSubmitter#prepare}, which takes the steps in their order:
 *
 * <ol>
 *   <li>The program is defined ({@code job.DefinedJob}).
 *   <li>Its targets are asked whether it has to run, and what it then reads and writes ({@code targets}).
 *   <li>That work is planned ({@code job}), and cut into stages ({@code stage}).
 *   <li>The engine gets the result ({@code physical}), and submits it.
 * </ol>
 */
package io.rondo.engine.planned;
