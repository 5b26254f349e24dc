/**
 * Named points in the code where tests inject faults. Read {@link io.rondo.base.fault.FaultPoint} first. Only tests
 * may provide a hook.
 */
package io.rondo.base.fault;
