package io.rondo.dfs.hadoop;

import io.rondo.engine.data.storage.BucketLayout;
import io.rondo.engine.planned.listing.ListedFiles;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.LinkedList;
import java.util.List;
import org.apache.hadoop.fs.PathIsDirectoryException;
import org.apache.hadoop.fs.shell.Command;
import org.apache.hadoop.fs.shell.CommandFormat;
import org.apache.hadoop.fs.shell.PathData;
import org.apache.hadoop.io.IOUtils;

/**
 * Keeps the list in a job's {@code _SUCCESS} out of the rows that the shell prints or merges, unless the file is named.
 * Hadoop's commands read all files, since Hadoop's marker is empty.
 */
final class SuccessLists {
    /** Has room for the lines that name the job. */
    private static final int HEAD_BYTES = 1 << 10;

    private SuccessLists() {}

    /** The files that an argument matches, without the lists that only a wildcard has found. */
    static List<PathData> passedOver(String argument, List<PathData> matches) throws IOException {
        if (("/" + argument).endsWith("/" + BucketLayout.SUCCESS)) {
            return matches;
        }
        List<PathData> others = new ArrayList<>();
        for (PathData match : matches) {
            if (!isList(match)) {
                others.add(match);
            }
        }
        return others;
    }

    private static boolean isList(PathData item) throws IOException {
        if (!item.path.getName().equals(BucketLayout.SUCCESS)
                || !item.exists
                || !item.stat.isFile()
                || item.stat.getLen() == 0) {
            return false;
        }
        try (InputStream in = item.fs.open(item.path)) {
            return ListedFiles.in(in.readNBytes(HEAD_BYTES)).isPresent();
        }
    }

    /** Takes the place of one of Hadoop's commands, which cannot be extended outside their package. */
    private abstract static class Reading extends org.apache.hadoop.fs.shell.FsCommand {
        private final Command hadoops;

        Reading(Command hadoops) {
            super(hadoops.getConf());
            this.hadoops = hadoops;
            setName(hadoops.getName());
        }

        @Override
        public String getUsage() {
            return hadoops.getUsage();
        }

        @Override
        public String getDescription() {
            return hadoops.getDescription();
        }

        @Override
        protected List<PathData> expandArgument(String argument) throws IOException {
            return passedOver(argument, super.expandArgument(argument));
        }

        void copy(PathData file, OutputStream target) throws IOException {
            try (InputStream in = file.fs.open(file.path)) {
                IOUtils.copyBytes(in, target, getConf(), false);
            }
        }
    }

    /** {@code -cat}. */
    static final class Cat extends Reading {
        private boolean verify;

        Cat(Command hadoops) {
            super(hadoops);
        }

        @Override
        protected void processOptions(LinkedList<String> words) {
            CommandFormat format = new CommandFormat(1, Integer.MAX_VALUE, "ignoreCrc");
            format.parse(words);
            verify = !format.getOpt("ignoreCrc");
        }

        @Override
        protected void processPath(PathData item) throws IOException {
            if (item.stat.isDirectory()) {
                throw new PathIsDirectoryException(item.toString());
            }
            item.fs.setVerifyChecksum(verify);
            copy(item, out);
        }
    }

    /** {@code -getmerge}. */
    static final class Merge extends Reading {
        private final CommandFormat format = new CommandFormat(2, Integer.MAX_VALUE, "nl", "skip-empty-file");
        private final List<PathData> files = new ArrayList<>();
        private PathData target;

        Merge(Command hadoops) {
            super(hadoops);
        }

        @Override
        protected void processOptions(LinkedList<String> words) throws IOException {
            format.parse(words);
            try {
                target = new PathData(new URI(words.removeLast()), getConf());
            } catch (URISyntaxException e) {
                throw new IOException(e.getMessage(), e);
            }
            if (target.exists && target.stat.isDirectory()) {
                throw new PathIsDirectoryException(target.toString());
            }
        }

        @Override
        protected void processArguments(LinkedList<PathData> items) throws IOException {
            super.processArguments(items);
            if (numErrors > 0) {
                return;
            }
            try (OutputStream merged = target.fs.create(target.path)) {
                for (PathData file : files) {
                    boolean empty = file.stat.getLen() == 0;
                    if (!empty) {
                        copy(file, merged);
                    }
                    if (format.getOpt("nl") && !(empty && format.getOpt("skip-empty-file"))) {
                        merged.write('\n');
                    }
                }
            }
        }

        @Override
        protected void processPath(PathData item) throws IOException {
            if (!item.stat.isDirectory()) {
                if (getDepth() == 0 || !isList(item)) {
                    files.add(item);
                }
            } else if (getDepth() == 0) {
                recursePath(item);
            }
        }

        @Override
        protected boolean isSorted() {
            return true;
        }
    }
}
