package io.rondo.cli.source;

import io.rondo.base.error.RondoException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.SimpleJavaFileObject;

/** A source file in UTF-8. Unlike javac's own, it may begin with a byte order mark and have any name. */
final class SourceFile extends SimpleJavaFileObject {
    private static final String BYTE_ORDER_MARK = "\uFEFF";

    private final Path path;
    private final String text;

    SourceFile(Path path) throws IOException {
        super(path.toUri(), Kind.SOURCE);
        this.path = path;
        String whole = decode(path);
        this.text = whole.startsWith(BYTE_ORDER_MARK) ? whole.substring(1) : whole;
    }

    private static String decode(Path path) throws IOException {
        byte[] bytes = Files.readAllBytes(path);
        CharBuffer text = CharBuffer.allocate(bytes.length);
        boolean malformed = StandardCharsets.UTF_8
                .newDecoder()
                .decode(ByteBuffer.wrap(bytes), text, true)
                .isError();
        text.flip();
        if (malformed) {
            long line = text.chars().filter(c -> c == '\n').count() + 1;
            throw RondoException.user(
                    "compile-failed", path + ":" + line + ": error: this is not UTF-8. Save the file as UTF-8.");
        }
        return text.toString();
    }

    /** The path as the user gave it, for the compiler's messages. */
    @Override
    public String getName() {
        return path.toString();
    }

    @Override
    public CharSequence getCharContent(boolean ignoreEncodingErrors) {
        return text;
    }

    /** Any class may be public here. The compiler asks this to recognise the two special files as well. */
    @Override
    public boolean isNameCompatible(String simpleName, Kind kind) {
        return simpleName.endsWith("-info") ? super.isNameCompatible(simpleName, kind) : kind == Kind.SOURCE;
    }
}
