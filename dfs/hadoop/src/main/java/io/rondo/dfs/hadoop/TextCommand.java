package io.rondo.dfs.hadoop;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.plan.compress.Compressions;
import io.rondo.plan.compress.DecompressedSlice;
import io.rondo.plan.compress.Decompression;
import io.rondo.plan.compress.UnreadableInput;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedList;
import java.util.List;
import java.util.Optional;
import org.apache.hadoop.fs.FSDataInputStream;
import org.apache.hadoop.fs.PathIsDirectoryException;
import org.apache.hadoop.fs.shell.Command;
import org.apache.hadoop.fs.shell.CommandFormat;
import org.apache.hadoop.fs.shell.PathData;
import org.apache.hadoop.io.IOUtils;

/** {@code -text}, with the decompression of jobs. SequenceFiles and Avro files are left to Hadoop's command. */
final class TextCommand extends org.apache.hadoop.fs.shell.FsCommand {
    private static final int BUFFER = 64 << 10;

    private final Command hadoops;
    private boolean verify;

    TextCommand(Command hadoops) {
        super(hadoops.getConf());
        this.hadoops = hadoops;
        setName("text");
    }

    @Override
    public String getUsage() {
        return hadoops.getUsage();
    }

    @Override
    public String getDescription() {
        return "Prints files as text: all compressed files that jobs read, SequenceFiles and Avro files.";
    }

    @Override
    protected void processOptions(LinkedList<String> words) {
        CommandFormat format = new CommandFormat(1, Integer.MAX_VALUE, "ignoreCrc");
        format.parse(words);
        verify = !format.getOpt("ignoreCrc");
    }

    @Override
    protected List<PathData> expandArgument(String argument) throws IOException {
        return SuccessLists.passedOver(argument, super.expandArgument(argument));
    }

    @Override
    protected void processPath(PathData item) throws IOException {
        if (item.stat.isDirectory()) {
            throw new PathIsDirectoryException(item.toString());
        }
        item.fs.setVerifyChecksum(verify);
        String uri = item.path.toString();
        try (FSDataInputStream in = item.fs.open(item.path)) {
            byte[] head = in.readNBytes(Compressions.HEAD_BYTES);
            if (new String(head, StandardCharsets.ISO_8859_1).matches("(?s)(SEQ[\\x01-\\x06]|Obj\\x01).*")) {
                String literal = uri.replaceAll("[*?\\[\\]{}\\\\]", "\\\\$0");
                exitCode |= verify ? hadoops.run(literal) : hadoops.run("-ignoreCrc", literal);
                return;
            }
            Optional<Decompression> compression = head.length == 0 ? Optional.empty() : compression(uri, head);
            if (compression.isPresent()) {
                print(compression.get(), new OpenFile(in, item.stat.getLen()), uri);
            } else {
                out.write(head);
                IOUtils.copyBytes(in, out, BUFFER);
            }
        }
    }

    private static Optional<Decompression> compression(String uri, byte[] head) throws IOException {
        Optional<Decompression> named;
        try {
            named = Compressions.ofName(uri);
        } catch (UnreadableInput e) { // jobs refuse a compressed archive, but here it may be piped into tar
            return Optional.of(Compressions.ofHead(uri, head, head.length).orElseThrow(() -> e));
        }
        return named.isPresent() ? named : Compressions.ofHead(uri, head, head.length);
    }

    private void print(Decompression compression, InputFile file, String uri) throws IOException {
        FileSlice whole = new FileSlice(uri, "", 0, file.length(), file.length(), List.of());
        try (InputFile text = new DecompressedSlice(compression, file, whole)) {
            byte[] buffer = new byte[BUFFER];
            long position = 0;
            for (int read; (read = text.read(position, buffer, 0, BUFFER)) >= 0; position += read) {
                out.write(buffer, 0, read);
                if (out.checkError()) {
                    throw new IOException("Unable to write to output stream.");
                }
            }
        }
    }

    private record OpenFile(FSDataInputStream in, long length) implements InputFile {
        @Override
        public int read(long position, byte[] target, int offset, int count) throws IOException {
            if (position >= length) {
                return -1;
            }
            if (position != in.getPos()) {
                in.seek(position);
            }
            return in.read(target, offset, count);
        }

        @Override
        public void close() {
            // the stream is closed where it was opened
        }
    }
}
