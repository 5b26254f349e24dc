package io.rondo.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.SocketTimeoutException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class XmlTest {
    private static Xml parse(String text) throws IOException {
        return Xml.parse(new ByteArrayInputStream(text.getBytes(UTF_8)));
    }

    @Test
    void textArrivesWholeAndUnchanged() throws IOException {
        String key = "日本😀".repeat(10_000);
        Xml page = parse("<?xml version='1.0'?>\n<!-- a --><s:R xmlns:s='s3'><C><K> a&amp;&#34;<![CDATA[<b>]]> </K></C>"
                + "<s:C><K>" + key + "</K></s:C><C><K/></C></s:R>");
        assertEquals(
                List.of(" a&\"<b> ", key, ""),
                page.all("C").stream().map(each -> each.text("K")).toList());
        assertNull(page.text("K"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                " ",
                "secret",
                "<a><b>secret</b>",
                "<a></b>",
                "<!DOCTYPE a [\u0001]><a/>",
                "<!DOCTYPE a [<!ENTITY e 'x'>]><a>&e;</a>"
            })
    void otherTextFailsAndIsNotShown(String text) {
        assertEquals(
                "an answer that ends early or is not XML",
                assertThrows(IOException.class, () -> parse(text)).getMessage());
    }

    @Test
    void aConnectionsFailureKeepsItsKind() {
        InputStream silent = new InputStream() {
            @Override
            public int read() throws IOException {
                throw new SocketTimeoutException();
            }

            @Override
            public int read(byte[] target, int offset, int length) throws IOException {
                return read();
            }
        };
        assertThrows(SocketTimeoutException.class, () -> Xml.parse(silent));
    }
}
