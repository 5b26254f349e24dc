package io.rondo.dfs.hadoop;

import io.rondo.base.text.JsonObject;
import java.io.IOException;
import java.util.LinkedList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.hadoop.fs.ContentSummary;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.FsStatus;
import org.apache.hadoop.fs.shell.CommandFormat;
import org.apache.hadoop.fs.shell.PathData;

/** A command that Hadoop's shell answers with a table, for {@code --json}: it gives an object for each row. */
final class EntryCommand extends org.apache.hadoop.fs.shell.FsCommand {
    private final Fields fields;
    private final Consumer<JsonObject> entries;
    private final List<String> flags;
    private boolean children;

    private interface Fields {
        JsonObject add(JsonObject entry, PathData item) throws IOException;
    }

    private EntryCommand(String name, Fields fields, Consumer<JsonObject> entries, String... flags) {
        this.fields = fields;
        this.entries = entries;
        this.flags = List.of(flags);
        setName(name);
    }

    /** Flags that choose columns or units are taken and change nothing. Those that sort or filter are refused. */
    static List<EntryCommand> all(Consumer<JsonObject> entries) {
        return List.of(
                new EntryCommand("ls", EntryCommand::status, entries, "d", "R", "h", "C"),
                new EntryCommand("du", EntryCommand::summary, entries, "s", "h", "v"),
                new EntryCommand("count", EntryCommand::summary, entries, "q", "u", "h", "v"),
                new EntryCommand("df", EntryCommand::space, entries, "h"));
    }

    @Override
    public String getUsage() {
        return "-" + getName() + " [-" + String.join("] [-", flags) + "] [<path> ...]";
    }

    @Override
    public String getDescription() {
        return "With --json, gives an entry for each path.";
    }

    @Override
    protected void processOptions(LinkedList<String> words) {
        CommandFormat format = new CommandFormat(0, Integer.MAX_VALUE, flags.toArray(String[]::new));
        format.parse(words);
        children = Set.of("ls", "du").contains(getName()) && !format.getOpt("d") && !format.getOpt("s");
        setRecursive(children && format.getOpt("R"));
        if (words.isEmpty()) {
            words.add(getName().equals("df") ? "/" : ".");
        }
    }

    @Override
    protected void processPathArgument(PathData item) throws IOException {
        if (children && item.stat.isDirectory()) {
            recursePath(item);
        } else {
            super.processPathArgument(item);
        }
    }

    @Override
    protected void processPath(PathData item) throws IOException {
        entries.accept(fields.add(new JsonObject().with("path", item.toString()), item));
    }

    private static JsonObject status(JsonObject entry, PathData item) {
        FileStatus status = item.stat;
        return entry.with("type", status.isDirectory() ? "DIRECTORY" : "FILE")
                .with("bytes", status.getLen())
                .with("owner", status.getOwner())
                .with("group", status.getGroup())
                .with("permission", status.getPermission())
                .with("replication", status.getReplication())
                .with("modified", status.getModificationTime());
    }

    private static JsonObject summary(JsonObject entry, PathData item) throws IOException {
        ContentSummary summary = item.fs.getContentSummary(item.path);
        return entry.with("files", summary.getFileCount())
                .with("directories", summary.getDirectoryCount())
                .with("bytes", summary.getLength())
                .with("space", summary.getSpaceConsumed())
                .with("nameQuota", summary.getQuota() < 0 ? null : summary.getQuota())
                .with("spaceQuota", summary.getSpaceQuota() < 0 ? null : summary.getSpaceQuota());
    }

    private static JsonObject space(JsonObject entry, PathData item) throws IOException {
        FsStatus status = item.fs.getStatus(item.path);
        return entry.with("capacity", status.getCapacity())
                .with("usedBytes", status.getUsed())
                .with("freeBytes", status.getRemaining());
    }
}
