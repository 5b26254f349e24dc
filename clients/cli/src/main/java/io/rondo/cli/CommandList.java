package io.rondo.cli;

import io.rondo.command.Command;
import io.rondo.coordination.zookeeper.ZooKeeperCommand;
import io.rondo.dfs.node.StorageCommand;
import io.rondo.jobmaster.server.JobMasterCommand;
import io.rondo.minicluster.command.MiniClusterCommand;
import io.rondo.web.WebCommand;
import io.rondo.worker.WorkerCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The commands of {@code bin/}, in the order in which {@code bin/rondo} lists them. */
final class CommandList {
    /**
     * @param parser the class that knows its options and actions
     * @param flags those of a command that has no such class here
     */
    record Entry(String name, String purpose, Optional<Supplier<Command>> parser, List<String> flags) {}

    private static final String FILE_SYSTEM_FLAGS = "--cluster -appendToFile -cat -checksum -chgrp -chmod -chown"
            + " -concat -copyFromLocal -copyToLocal -count -cp -createSnapshot -deleteSnapshot -df -du -expunge -find"
            + " -get -getfacl -getfattr -getmerge -head -help -ls -mkdir -moveFromLocal -moveToLocal -mv -put"
            + " -renameSnapshot -rm -rmdir -setfacl -setfattr -setrep -stat -tail -test -text -touch -touchz -truncate"
            + " -usage";

    private static final List<Entry> ALL = List.of(
            parsed("submit", "runs a job from a source file, a directory or a jar", SubmitCommand::new),
            parsed("stream", "runs any commands as mapper and reducer", StreamCommand::new),
            parsed("copy", "copies files and tables into files, Iceberg or a database", CopyCommand::new),
            parsed(
                    "show",
                    "prints the columns and first rows of a file or table, and a record for it",
                    ShowCommand::new),
            foreign("new-job", "makes a Maven project for a job, with tests", "--update"),
            parsed("recover", "finishes or undoes a run that died without a cluster", RecoverCommand::new),
            parsed("position", "shows or changes how far incremental inputs have been read", PositionCommand::new),
            parsed("run-ids", "lists the run ids that a directory or table remembers", RunIdsCommand::new),
            parsed("maintain", "compacts an Iceberg table and expires its snapshots", MaintainCommand::new),
            parsed("jobs", "lists, shows and kills jobs; manages workers and queues", JobsCommand::new),
            foreign("fs", "reads and writes files of the store, with Hadoop's shell", FILE_SYSTEM_FLAGS),
            foreign("hadoop", "takes the place of Hadoop's command in scripts", "--cluster --config"),
            parsed("ring", "shows the storage nodes and maintains the store", RingCommand::new),
            parsed("settings", "shows the settings in force, and where they come from", SettingsCommand::new),
            parsed(
                    "check",
                    "tries a cluster's addresses, certificates and clocks from every daemon",
                    CheckCommand::new),
            parsed("secrets", "makes, renews and revokes certificates", SecretsCommand::new),
            parsed("minicluster", "runs a whole cluster on this machine", MiniClusterCommand::new),
            parsed("zookeeper", "runs a ZooKeeper server", ZooKeeperCommand::new),
            parsed("storage", "runs a storage node", StorageCommand::new),
            parsed("jobmaster", "runs a master", JobMasterCommand::new),
            parsed("worker", "runs a worker", WorkerCommand::new),
            parsed("web", "serves the web UI and WebHDFS", WebCommand::new),
            foreign(
                    "benchmark",
                    "measures Rondo beside other systems",
                    "--runs --peer-runs --text --folder --scale --only --queries --baseline --resume --page"));

    private CommandList() {}

    private static Entry parsed(String name, String purpose, Supplier<Command> parser) {
        return new Entry(name, purpose, Optional.of(parser), List.of());
    }

    private static Entry foreign(String name, String purpose, String flags) {
        return new Entry(name, purpose, Optional.empty(), List.of((flags + " --help --json --version").split(" ")));
    }

    /** Those that this installation has: the archive lacks what needs a clone. */
    static List<Entry> installed() {
        String root = System.getenv("RONDO_ROOT");
        return ALL.stream()
                .filter(entry -> root == null || Files.exists(Path.of(root, "bin", entry.name())))
                .toList();
    }
}
