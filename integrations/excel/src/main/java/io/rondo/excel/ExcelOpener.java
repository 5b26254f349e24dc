package io.rondo.excel;

import io.rondo.api.io.InputFile;
import io.rondo.formats.file.FileStreams;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.sheet.Workbook;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/** Opens a copy on the disk, since the parts of a workbook are read out of order and more than once. */
public final class ExcelOpener implements Workbook.Opener {
    @Override
    public Workbook open(InputFile file) throws IOException {
        if (!Arrays.equals(FileStreams.bytes(file, 0, 2), new byte[] {'P', 'K'})) {
            throw new BadValue("it is not in the format .xlsx, or has a password. Save it as .xlsx without one");
        }
        Path copy = Files.createTempFile("rondo-", ".xlsx");
        try {
            try (OutputStream out = Files.newOutputStream(copy)) {
                FileStreams.range(file, 0, file.length()).transferTo(out);
            }
            var archive = new Archive(copy);
            try {
                archive.check(file.length());
                return new ExcelWorkbook(archive);
            } catch (IOException | RuntimeException e) {
                try (archive) {
                    throw e;
                }
            }
        } finally {
            if (!copy.toFile().delete()) { // an open file outlives its name, except on Windows
                copy.toFile().deleteOnExit();
            }
        }
    }
}
