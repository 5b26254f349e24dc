package io.rondo.web.html;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class HtmlTest {
    @Test
    void textIsEscapedHoweverItIsPassed() {
        String text = "<'&\">";
        String escaped = "&lt;&#39;&amp;&quot;&gt;";
        assertEquals(
                "<p title=\"" + escaped + "\">" + escaped.repeat(3) + "<b class=\"" + escaped + "\">" + escaped
                        + "</b></p>",
                Html.tag(
                                "p",
                                text,
                                null,
                                List.of(Stream.of(Optional.of(text))),
                                new StringBuilder(text),
                                Html.tag("b." + text, text))
                        .with("title", text)
                        .toString());
    }

    @Test
    void whatCouldRunAScriptIsRefused() {
        for (String name : List.of("script", "sCript", "style", "p onclick=x", "")) {
            assertThrows(IllegalArgumentException.class, () -> Html.tag(name));
        }
        for (String name : List.of("onclick", "style", "href", "hRef", "a=b c")) {
            assertThrows(IllegalArgumentException.class, () -> Html.tag("a").with(name, "javascript:x"));
        }
    }

    @Test
    void anAddressStaysOnThisServer() {
        assertEquals(
                "/%2Fevil.example/a%20b%3F?q=%26x%3D%23&r=1",
                Url.of("", "/evil.example", "a b?")
                        .with("q", "&x=#")
                        .with("none", "")
                        .with("r", 1)
                        .toString());
    }
}
