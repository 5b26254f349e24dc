package io.rondo.excel;

import com.fasterxml.aalto.stax.InputFactoryImpl;
import io.rondo.formats.row.BadValue;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * A cursor over the elements of a part. It ignores namespaces, which differ in strict workbooks, and resolves no
 * entities of a DTD. Malformed XML is a {@link BadValue}.
 */
final class XmlPart implements Closeable {
    /** The depth of the root element, at which the cursor begins. */
    static final int ROOT = 1;

    /** How a workbook stores a character that XML cannot hold. */
    private static final Pattern ESCAPE = Pattern.compile("_x(\\p{XDigit}{4})_");

    private final String part;
    private final InputStream in;
    private final XMLStreamReader reader;
    private int depth;

    XmlPart(String part, InputStream in) {
        this.part = part;
        this.in = in;
        XMLInputFactory factory = new InputFactoryImpl();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        try {
            reader = factory.createXMLStreamReader(in);
        } catch (XMLStreamException e) {
            throw damaged(e);
        }
        next(0);
    }

    /** Moves to the next element at any level within the open element of a depth. Returns false at the end of that one. */
    boolean next(int within) {
        try {
            while (depth >= within && reader.hasNext()) {
                int event = reader.next();
                if (event == XMLStreamConstants.START_ELEMENT) {
                    depth++;
                    return true;
                } else if (event == XMLStreamConstants.END_ELEMENT) {
                    depth--;
                }
            }
            return false;
        } catch (XMLStreamException e) {
            throw damaged(e);
        }
    }

    /** The same for the next element of a name. */
    boolean next(String name, int within) {
        while (next(within)) {
            if (name().equals(name)) {
                return true;
            }
        }
        return false;
    }

    int depth() {
        return depth;
    }

    String name() {
        return reader.getLocalName();
    }

    /** Empty if the element lacks it. */
    String attribute(String name) {
        for (int i = 0; i < reader.getAttributeCount(); i++) {
            if (reader.getAttributeLocalName(i).equals(name)) {
                return reader.getAttributeValue(i);
            }
        }
        return "";
    }

    int number(String attribute, int otherwise) {
        String text = attribute(attribute);
        return text.isEmpty() ? otherwise : Integer.parseInt(text.strip());
    }

    boolean isOn(String attribute) {
        return isTrue(attribute(attribute));
    }

    static boolean isTrue(String text) {
        return text.equals("1") || text.equalsIgnoreCase("true");
    }

    /** Reads an element that has only text. */
    String text() {
        try {
            depth--;
            return unescaped(reader.getElementText());
        } catch (XMLStreamException e) {
            throw damaged(e);
        }
    }

    /** Reads an element that has runs of text, and leaves out their phonetic readings. */
    String richText() {
        var text = new StringBuilder();
        int element = depth;
        boolean phonetic = false;
        while (next(element)) {
            phonetic = depth == element + 1 ? name().equals("rPh") : phonetic;
            if (!phonetic && name().equals("t")) {
                text.append(text());
            }
        }
        return text.toString();
    }

    static String unescaped(String text) {
        return text.contains("_x")
                ? ESCAPE.matcher(text)
                        .replaceAll(escape ->
                                Matcher.quoteReplacement(Character.toString(Integer.parseInt(escape.group(1), 16))))
                : text;
    }

    private BadValue damaged(XMLStreamException e) {
        return new BadValue(
                "it is damaged: " + part + " is no valid XML ("
                        + String.valueOf(e.getMessage()).lines().findFirst().orElse("") + ")",
                e);
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
