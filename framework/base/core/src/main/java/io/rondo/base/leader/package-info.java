/**
 * The replicated state machine of both leaders. Read {@link io.rondo.base.leader.Core} first, then {@link
 * io.rondo.base.leader.GroupCommitLoop}. The module {@code coordination} implements {@link
 * io.rondo.base.leader.Journal}; nothing here may use ZooKeeper.
 */
package io.rondo.base.leader;
