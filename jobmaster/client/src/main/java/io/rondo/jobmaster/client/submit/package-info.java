/**
 * Turns a planned job into a submission, and uploads its code. Start with {@link
 * io.rondo.jobmaster.client.submit.JobPreparation}.
 */
package io.rondo.jobmaster.client.submit;
