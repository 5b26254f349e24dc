package io.rondo.excel;

import io.rondo.formats.row.BadValue;
import io.rondo.plan.format.RecordLimit;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Gives stored cells their values, from the texts and the styles that all sheets share. */
final class CellValues {
    private final List<String> texts = new ArrayList<>();

    /** By style. */
    private final List<NumberFormat> formats = new ArrayList<>();

    private final boolean from1904;

    /** The archive may lack either part. */
    CellValues(Archive archive, String textsPart, String stylesPart, boolean from1904) throws IOException {
        this.from1904 = from1904;
        if (archive.has(textsPart) && archive.size(textsPart) > 0) {
            readTexts(archive, textsPart);
        }
        if (archive.has(stylesPart)) {
            readStyles(archive, stylesPart);
        }
    }

    private void readTexts(Archive archive, String part) throws IOException {
        if (archive.size(part) > RecordLimit.current().blockBytes()) {
            throw new BadValue("its texts take " + (archive.size(part) >> 20)
                    + " MiB, more than half of the heap. Raise the heap, or save its sheet as CSV");
        }
        try (XmlPart xml = archive.open(part)) {
            while (xml.next("si", XmlPart.ROOT)) {
                texts.add(xml.richText());
            }
        }
    }

    /** The differential styles of tables and conditional formats use the same ids for formats of their own. */
    private void readStyles(Archive archive, String part) throws IOException {
        Map<Integer, NumberFormat> byId = new HashMap<>();
        List<Integer> ids = new ArrayList<>();
        try (XmlPart xml = archive.open(part)) {
            for (String section = ""; xml.next(XmlPart.ROOT); ) {
                section = xml.depth() == XmlPart.ROOT + 1 ? xml.name() : section;
                if (section.equals("cellXfs") && xml.name().equals("xf")) {
                    ids.add(xml.number("numFmtId", 0));
                } else if (section.startsWith("numFmt") && xml.name().equals("numFmt")) {
                    byId.put(xml.number("numFmtId", 0), NumberFormat.of(xml.attribute("formatCode")));
                }
            }
        }
        ids.forEach(id -> formats.add(byId.computeIfAbsent(id, NumberFormat::builtIn)));
    }

    /** For a cell that has a value. */
    Object of(StoredCell cell) {
        NumberFormat format = cell.style() >= 0 && cell.style() < formats.size()
                ? formats.get(cell.style())
                : NumberFormat.builtIn(0);
        return switch (cell.type()) {
            case "", "n" -> format.ofNumber(cell.value().strip(), from1904);
            case "d" -> format.ofIso(cell.value().strip());
            case "s" -> texts.get(Integer.parseInt(cell.value().strip()));
            case "b" -> XmlPart.isTrue(cell.value().strip());
            default -> cell.value();
        };
    }
}
