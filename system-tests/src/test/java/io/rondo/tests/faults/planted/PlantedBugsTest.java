package io.rondo.tests.faults.planted;

import static io.rondo.tests.faults.planted.PlantedBug.bug;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.tests.faults.FaultsPage;
import io.rondo.tests.faults.TestSources;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests of the tests: each of these bugs must make the named test fail. */
class PlantedBugsTest {
    private static final String COORDINATION = "coordination";
    private static final String CONTRACT = "io.rondo.coordination.zookeeper.ZooKeeperCoordinationTest#";
    private static final String HEAD_WRITER = "io.rondo.coordination.zookeeper.JournalHeadWriter";
    private static final String LOOP = "io.rondo.base.leader.GroupCommitLoop";
    private static final String LOOP_TEST = "io.rondo.base.leader.GroupCommitLoopTest#";
    private static final String HOST_TEST = "io.rondo.coordination.leader.LeaderHostTest#";
    private static final String CORE = "io.rondo.jobmaster.server.core.";
    private static final String CORE_TEST = CORE + "JobCoreTest#";
    private static final String SIMULATION = CORE + "JobCoreSimulationTest#noHistoryBreaksAnInvariant";
    private static final String SERVER = "jobmaster/server";
    private static final String FOREIGN = "io.rondo.commit.output.ForeignOutput";
    private static final String FOREIGN_TEST = "io.rondo.commit.output.ForeignOutputTest#";
    private static final String CHUNKS = "io.rondo.dfs.node.chunks.";
    private static final String CHUNKS_TEST = "io.rondo.dfs.node.chunks.ChunkStoreTest#";
    private static final String NAMESPACE_LEADER_TEST = "io.rondo.dfs.namespace.core.NamespaceCoreTest#";

    private static final List<PlantedBug> BUGS = List.of(
            bug(
                            "A leader's writes do not check its epoch",
                            COORDINATION,
                            "io.rondo.coordination.zookeeper.ZooKeeperTerm")
                    .where(".check()\n                .withVersion(Math.toIntExact(epoch))\n", ".check()\n")
                    .caughtBy(CONTRACT + "anAppendOfAReplacedLeaderIsRefusedAndEndsItsTerm"),
            bug("A write whose reply was lost counts as one that failed", COORDINATION, HEAD_WRITER)
                    .where(
                            "if (present.nonce().equals(next.nonce()) || showsLater) {",
                            "if (present.nonce().isEmpty()) {")
                    .caughtBy(CONTRACT + "aCommitWithALostReplyIsDurableEvenIfTheJobmasterChanges"),
            bug(
                            "An existing decision counts as ours even if it is another",
                            COORDINATION,
                            "io.rondo.coordination.zookeeper.GuardOperations")
                    .where("if (Arrays.equals(present, once.value())) {", "if (present != null) {")
                    .caughtBy(CONTRACT + "onlyOneOfTwoConcurrentWritesWinsACell"),
            bug(
                            "The namespace leader commits for a jobmaster without checking its epoch",
                            COORDINATION,
                            "io.rondo.coordination.zookeeper.GuardOperations")
                    .where("                    .withVersion(Math.toIntExact(epoch.epoch()))\n", "")
                    .caughtBy(CONTRACT + "aCommitOfAFormerJobmasterIsRefused"),
            bug(
                            "A new leader recovers from the snapshot without the journal's tail",
                            COORDINATION,
                            "io.rondo.coordination.zookeeper.ZooKeeperJournal")
                    .where("range(head.first(), head.next())", "range(head.first(), head.first())")
                    .caughtBy(CONTRACT + "theNextLeaderReadsAllAppendedBatches"),
            bug(
                            "The lease counts from when the answer came, not from when it was asked for",
                            COORDINATION,
                            "io.rondo.coordination.zookeeper.Lease")
                    .where("long end = sentNanos +", "long end = clock.nanos() +")
                    .caughtBy(
                            "io.rondo.coordination.zookeeper.LeaseTest#aLeaseHoldsForHalfTheSessionTimeoutAfterTheHeartbeatWasSent"),
            bug("A leader answers reads without a lease", COORDINATION, "io.rondo.coordination.leader.LeaderHost")
                    .where("if (!now.term().mayDecide()) {", "if (now.term().isOver()) {")
                    .caughtBy(HOST_TEST + "aSuspendedLeaderDecidesNothing"),
            bug(
                            "Effects of a term that is over are carried out",
                            COORDINATION,
                            "io.rondo.coordination.leader.LeaderHost")
                    .where(
                            "                if (!term.isOver()) {\n                    attempt(term, effect);\n                }",
                            "                attempt(term, effect);")
                    .caughtBy(HOST_TEST + "noEffectStartsAfterTheEndOfItsTerm"),
            bug("Replies leave before their records are durable", "framework/base/core", LOOP)
                    .where(
                            "        open.add(decision, external, encoded, pending.reply());",
                            "        open.add(decision, external, encoded, pending.reply());\n        mailbox.settle(pending.reply(), decision.reply());")
                    .caughtBy(LOOP_TEST + "repliesAndEffectsAreReleasedWhenTheirBatchIsDurable"),
            bug("Effects leave before their records are durable", "framework/base/core", LOOP)
                    .where(
                            "        open.add(decision, external, encoded, pending.reply());",
                            "        open.add(decision, external, encoded, pending.reply());\n        external.forEach(effects);")
                    .caughtBy(LOOP_TEST + "repliesAndEffectsAreReleasedWhenTheirBatchIsDurable"),
            bug("A read does not wait for the records it saw", "framework/base/core", LOOP)
                    .where(
                            "        open.add(decision, external, encoded, pending.reply());",
                            "        if (encoded.length == 0 && !guarded) {\n            mailbox.settle(pending.reply(), decision.reply());\n        }\n        open.add(decision, external, encoded, pending.reply());")
                    .caughtBy(LOOP_TEST + "aReadWaitsUntilTheStateItSawIsDurable"),
            bug("A refusal does not wait for the records it saw", "framework/base/core", LOOP)
                    .where(
                            "            return CommandResult.reply(e);\n",
                            "            mailbox.settle(pending.reply(), e);\n            return CommandResult.reply(e);\n")
                    .caughtBy(LOOP_TEST + "aRefusalWaitsUntilTheStateItSawIsDurable"),
            bug("A decision whose guard is refused is not taken back", "framework/base/core", LOOP)
                    .where(
                            "        if (!durable) {\n            core.rollback();",
                            "        if (!durable) {\n            core.commit();")
                    .caughtBy(LOOP_TEST + "aRefusedDecisionChangesNothing"),
            bug("A term goes on after an append that failed", "framework/base/core", LOOP)
                    .where(
                            "                        end(Mailbox.over());\n",
                            "                        settle(batch, true);\n")
                    .caughtBy(LOOP_TEST + "aFailedAppendFailsAllCommandsAndEndsTheLoop"),
            bug("The master decides before the outputs have voted", SERVER, CORE + "JobLifecycle")
                    .where("case PREPARING -> job.allAt(OutputStep.PREPARED) ?", "case PREPARING -> true ?")
                    .caughtBy(SIMULATION),
            bug("A job is aborted without winning its decision", SERVER, CORE + "JobLifecycle")
                    .where(
                            "            return decideCell(job, false);",
                            "            return changed(new JobRecord.Decided(job.id(), false));")
                    .caughtBy(SIMULATION),
            bug("Outputs are cleaned before all are published", SERVER, CORE + "OutputActionPlanner")
                    .where(
                            "at == OutputStep.PUBLISHED && job.allAt(OutputStep.PUBLISHED)",
                            "at == OutputStep.PUBLISHED")
                    .caughtBy(CORE_TEST + "noOutputIsCleanedBeforeAllArePublished"),
            bug("An abort that has lost against the commit goes on", SERVER, CORE + "JobLifecycle")
                    .where(
                            "        if (job.committed()) {\n            return move(job, JobState.COMMITTING, now);",
                            "        if (job.committed() && job.failure() == null) {\n            return move(job, JobState.COMMITTING, now);")
                    .caughtBy(CORE_TEST + "aKillAfterTheDecisionHasNoEffect"),
            bug("The same submission again is another job", SERVER, CORE + "JobCore")
                    .where("if (known != null) {", "if (known != null && known.isEmpty()) {")
                    .caughtBy(CORE_TEST + "aRepeatedSubmissionReturnsTheSameJob"),
            bug("Reports of cancelled attempts count", SERVER, CORE + "ReportHandler")
                    .where(
                            "attempt != null && attempt.running() && report.isEnd()",
                            "attempt != null && report.isEnd()")
                    .caughtBy(SIMULATION),
            bug("A new master declares workers lost before they could call it", SERVER, CORE + "WorkerExpiry")
                    .where("if (!gracePeriodOver(now)) {", "if (now < 0) {")
                    .caughtBy(SIMULATION),
            bug("An assignment that is on its way counts as lost", SERVER, CORE + "PollHandler")
                    .where("attempt.sequence() < poll.sequence()", "attempt.sequence() <= poll.sequence()")
                    .caughtBy(SIMULATION),
            bug("An output is published file by file", "commit", FOREIGN)
                    .where(
                            "            storage.move(ready(), destination);\n",
                            "            storage.makeDirectories(destination);\n            for (Entry file : storage.list(ready())) {\n                storage.move(file.uri(), destination + file.uri().substring(file.uri().lastIndexOf('/')));\n            }\n            storage.deleteTree(ready());\n")
                    .caughtBy(FOREIGN_TEST + "aCrashAnywhereLeavesTheOutputWholeOrAbsent"),
            bug("An output is published file by file, in whole jobs with a concurrent reader", "commit", FOREIGN)
                    .where(
                            "            storage.move(ready(), destination);\n",
                            "            storage.makeDirectories(destination);\n            for (Entry file : storage.list(ready())) {\n                storage.move(file.uri(), destination + file.uri().substring(file.uri().lastIndexOf('/')));\n            }\n            storage.deleteTree(ready());\n")
                    .caughtBy("io.rondo.tests.faults.FaultMatrixTest#allCasesOfTheMatrixSucceed?J9"),
            bug("A new master assumes that the outputs of finished maps are lost", SERVER, CORE + "PollHandler")
                    .where(
                            "for (HeldOutputs held : poll.held()) {",
                            "for (HeldOutputs held : List.<HeldOutputs>of()) {")
                    .caughtBy(CORE_TEST + "finishedTasksDoNotRunAgainAfterAChangeOfLeader"),
            bug(
                            "The prepared output is not compared with the manifests",
                            "commit",
                            "io.rondo.commit.output.PreparedDirectory")
                    .where("        check(files, length);\n", "")
                    .caughtBy(FOREIGN_TEST + "aFileThatDiffersFromItsManifestFailsThePreparation"),
            bug("The reservation of an output is forgotten", "commit", FOREIGN)
                    .where("        if (!isOurs(holder)) {", "        if (holder.isEmpty()) {")
                    .caughtBy(FOREIGN_TEST + "onlyOneOfTwoJobsGetsTheOutput"),
            bug("A loser's cleaning takes the winner's reservation", "commit", FOREIGN)
                    .where("            return isOurs(holder());", "            return holder().isPresent();")
                    .caughtBy(FOREIGN_TEST + "onlyOneOfTwoJobsGetsTheOutput"),
            bug(
                            "An existing directory is overwritten when an output is published",
                            "framework/engine",
                            "io.rondo.engine.data.disk.LocalStorage")
                    .where(
                            "        if (Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {\n            throw new FileAlreadyExistsException(target.toString());\n        }\n",
                            "")
                    .caughtBy(FOREIGN_TEST + "aDirectoryAtTheDestinationBlocksPublicationUntilItIsRemoved"),
            bug("A worker obeys a master that was replaced", "worker", "io.rondo.worker.Worker")
                    .where("work.epoch() >= epoch", "work.epoch() >= 0")
                    .caughtBy("io.rondo.worker.WorkerTest#aReplacedMasterCannotHaveOutputsDropped"),
            bug("A chunk is acknowledged before its directory is forced to disk", "dfs/node", CHUNKS + "IncomingChunk")
                    .where("        volume.forceDirectoryOf(id);\n", "")
                    .caughtBy(CHUNKS_TEST + "aChunkAndItsDirectoriesAreForcedBeforeItIsAcknowledged"),
            bug("A chunk is acknowledged before its content is forced to disk", "dfs/node", CHUNKS + "IncomingChunk")
                    .where("            volume.forcingNewFile(() -> channel.force(true));\n", "")
                    .caughtBy(CHUNKS_TEST + "aChunkAndItsDirectoriesAreForcedBeforeItIsAcknowledged"),
            bug("A failed force to disk is repeated", "dfs/node", CHUNKS + "Volume")
                    .where(
                            "            markFailed(\"a write could not be forced to disk: \" + e.getMessage());\n            throw e;",
                            "            step.run();")
                    .caughtBy(CHUNKS_TEST + "afterAFailedForceNothingIsAcknowledgedOrAccepted"),
            bug("A read does not verify the blocks' checksums", "dfs/client", "io.rondo.dfs.chunk.ChunkFile")
                    .where("at < end; at += BLOCK", "at < 0; at += BLOCK")
                    .caughtBy("io.rondo.dfs.node.chunks.ChunkDamageTest#everyChangedBit"),
            bug(
                            "A reader does not verify the blocks that a node sends",
                            "framework/base/core",
                            "io.rondo.base.transfer.BulkFrames")
                    .where("if (expected != (headCrc(kind, length) ^ crc)) {", "if (length < 0) {")
                    .caughtBy("io.rondo.base.transfer.TcpBulkNetworkTest#aDamagedBlockIsDetectedByTheReader"),
            bug(
                            "A node is not told that a reader found its replica damaged",
                            "dfs/client",
                            "io.rondo.dfs.chunk.ChunkReader")
                    .where("                requestVerification(node, chunk);\n", "")
                    .caughtBy("io.rondo.dfs.node.ChunkReadsTest#aDamagedBlockThatANodeSendsIsNoticedAndQuarantined"),
            bug("A chunk is acknowledged when one replica has it", "dfs/client", "io.rondo.dfs.chunk.ChunkClient")
                    .where("return Math.min(quorum, owners.size());", "return 1;")
                    .caughtBy("io.rondo.dfs.node.ChunkWritesTest#withTooFewNodesNothingIsAcknowledged"),
            bug(
                            "The namespace leader lets two jobs reserve one output",
                            "dfs/node",
                            "io.rondo.dfs.namespace.core.OutputRules")
                    .where("if (!other.published()\n", "if (other.published()\n")
                    .caughtBy(NAMESPACE_LEADER_TEST + "onlyOneJobMayReserveAnOutput"),
            bug(
                            "A reservation counts although its transaction is over",
                            "dfs/node",
                            "io.rondo.dfs.namespace.core.TransactionRules")
                    .where(
                            "if (state.endedTransactions.has(reserve.transaction())) {",
                            "if (reserve.transaction().isEmpty()) {")
                    .caughtBy(NAMESPACE_LEADER_TEST + "aReservationAfterTheTransactionsEndIsRefused"),
            bug(
                            "The namespace leader publishes without the decision",
                            "dfs/node",
                            "io.rondo.dfs.namespace.core.TransactionRules")
                    .where("publish.guard(),", "new io.rondo.base.leader.Guard(List.of()),")
                    .caughtBy(NAMESPACE_LEADER_TEST + "publishingIsOneGuardedRecordAndCanBeRepeated"),
            bug(
                            "A node obeys a namespace leader that was replaced",
                            "dfs/node",
                            "io.rondo.dfs.node.orders.OrderCheckpoint")
                    .where("if (epoch < promisedEpoch) {", "if (epoch < 0) {")
                    .caughtBy(
                            "io.rondo.dfs.node.orders.OrderCheckpointTest#aReplacedNamespaceLeaderIsNotObeyedEvenAfterARestart"),
            bug(
                            "A node forgets at a restart which namespace leader it has obeyed",
                            "dfs/node",
                            "io.rondo.dfs.node.orders.OrderCheckpoint")
                    .where(
                            "            write(new Copy(epoch, deletedThrough, cluster, journaled));\n",
                            "            promisedEpoch = epoch;\n")
                    .caughtBy(
                            "io.rondo.dfs.node.orders.OrderCheckpointTest#aReplacedNamespaceLeaderIsNotObeyedEvenAfterARestart"));

    @TempDir
    Path directory;

    @Test
    void eachBugMatchesTheSourceAndHasATest() throws IOException {
        assertTrue(BUGS.size() >= 20);
        List<String> missing = new ArrayList<>();
        for (PlantedBug bug : BUGS) {
            bug.planted(TestSources.root());
            String test =
                    bug.test().substring(bug.test().lastIndexOf('.', bug.test().indexOf('#')) + 1);
            if (!TestSources.has(test.replaceFirst("\\?.*", ""))) {
                missing.add(test);
            }
        }
        assertEquals(List.of(), missing);
    }

    @Test
    @Tag("faults")
    void eachBugIsCaught() throws Exception {
        BugPlanter planting = new BugPlanter(directory);
        List<String> escaped = new ArrayList<>();
        StringBuilder rows = new StringBuilder();
        String only = System.getProperty("rondo.bug", "");
        for (PlantedBug bug : BUGS) {
            if (!bug.what().contains(only)) {
                continue;
            }
            boolean caught = planting.caught(bug);
            System.out.println((caught ? "caught: " : "ESCAPED: ") + bug.what());
            if (!caught) {
                escaped.add(bug.what() + ", which " + bug.test() + " should have seen");
            }
            rows.append(String.format(
                    Locale.ROOT,
                    "| %s | `%s` | `%s` | %s |%n",
                    bug.what(),
                    bug.typeName().substring(bug.typeName().lastIndexOf('.') + 1),
                    bug.testName().replace('#', '.'),
                    caught ? "caught" : "**escaped**"));
        }
        long tried = rows.toString().lines().count();
        FaultsPage.publish("planted", tried + " bugs", (tried - escaped.size()) + " caught", """
                # Planted bugs

                Each bug is an edit of one source file. The edited file is compiled alone and put first on the class path of the
                one test that must then fail, so the product needs no switches for it.

                | Bug | Class | Test | Result |
                |---|---|---|---|
                """ + rows);
        assertEquals(List.of(), escaped);
    }
}
