package io.rondo.s3;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.MissingResourceException;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/** An element of a server's answer. */
final class Xml {
    private final String name;
    private final StringBuilder content = new StringBuilder();
    private final List<Xml> children = new ArrayList<>();

    private Xml(String name) {
        this.name = name;
    }

    static Xml empty() {
        return new Xml("");
    }

    /** Returns the root. The parser is the JDK's own, since the search for a job's would take longer than a request. */
    static Xml parse(InputStream bytes) throws IOException {
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false); // which could name files and hosts
        try {
            XMLStreamReader reader = factory.createXMLStreamReader(bytes);
            Deque<Xml> open = new ArrayDeque<>();
            while (true) {
                int event = reader.next();
                if (event == XMLStreamConstants.START_ELEMENT) {
                    open.push(new Xml(reader.getLocalName()));
                } else if (event == XMLStreamConstants.CHARACTERS && !open.isEmpty()) {
                    open.peek().content.append(reader.getText());
                } else if (event == XMLStreamConstants.END_ELEMENT) {
                    Xml closed = open.pop();
                    if (open.isEmpty()) {
                        return closed;
                    }
                    open.peek().children.add(closed);
                }
            }
        } catch (XMLStreamException e) {
            throw e.getNestedException() instanceof IOException broken ? broken : notXml();
        } catch (MissingResourceException e) { // the parser lacks the words for some faults
            throw notXml();
        }
    }

    private static IOException notXml() {
        return new IOException("an answer that ends early or is not XML");
    }

    List<Xml> all(String child) {
        List<Xml> found = new ArrayList<>();
        for (Xml each : children) {
            if (each.name.equals(child)) {
                found.add(each);
            }
        }
        return found;
    }

    /** Null if there is no such child. */
    String text(String child) {
        List<Xml> found = all(child);
        return found.isEmpty() ? null : found.get(0).content.toString();
    }
}
