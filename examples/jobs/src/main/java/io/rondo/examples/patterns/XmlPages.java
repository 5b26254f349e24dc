package io.rondo.examples.patterns;

import io.rondo.api.Args;
import io.rondo.api.Input;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Text;
import java.io.StringReader;
import java.util.List;
import javax.xml.xpath.XPath;
import javax.xml.xpath.XPathFactory;
import org.xml.sax.InputSource;

/** Takes the page of each visit in an XML file whose elements span lines. */
public final class XmlPages implements Program {
    @Override
    public void define(Plan plan, Args args) {
        XPath path = XPathFactory.newInstance().newXPath();
        plan.read(new Input<>(List.of(args.get(0)), new XmlElements("visit"), Long.class, String.class))
                .map(xml -> path.evaluate("/visit/page", new InputSource(new StringReader(xml))))
                .write(Text.values(args.get(1)));
    }
}
