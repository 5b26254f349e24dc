package io.rondo.formats;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.IllegalPlan;
import io.rondo.api.Input;
import io.rondo.formats.json.JsonFile;
import io.rondo.formats.json.JsonSample;
import io.rondo.formats.json.PlaceSearch;
import io.rondo.formats.json.RowPlace;
import io.rondo.formats.json.RowShape;
import io.rondo.formats.row.Column;
import io.rondo.plan.compress.UnreadableInput;
import io.rondo.plan.format.Configurable;
import io.rondo.plan.format.RecordLimit;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The shapes of JSON files. In their texts, an apostrophe stands for a quote. */
class JsonTest {
    record Tree(Long age, String kind) {}

    private static final Input<Long, Tree> TREES = Json.rows("in", Tree.class);
    private static final Input<Long, Tree> BELOW = Json.rows("in", Tree.class, "park", "trees");
    private static final List<Tree> TWO = List.of(new Tree(80L, "elm"), new Tree(5L, "yew"));
    private static final String ELM = "{'age':80,'kind':'elm'}";
    private static final String YEW = "{'age':5,'kind':'yew'}";

    @Test
    void textThatIsNotUtf8NeedsItsCharacterSet() throws IOException {
        record Town(String name) {}
        var towns = Json.rows("in", Town.class);
        var named = ((Configurable<Long, Town>) towns.format()).configured(Map.of("rondo.csv", "charset=cp1254"));
        for (int before : new int[] {0, 9000}) {
            for (String form : List.of("%s", "[%s]")) {
                String rows = "{\"name\":\"a\"}%s\n"
                                .formatted(form.equals("%s") ? "" : ",")
                                .repeat(before) + "{\"name\":\"Muğla\"}\n";
                var file = new MemoryFile("a.json", form.formatted(rows).getBytes(Charset.forName("cp1254")));
                String message = assertThrows(UnreadableInput.class, () -> file.rows(towns.format(), 50_000))
                        .getMessage();
                assertTrue(message.contains("line " + (before + 1) + " is not valid UTF-8"), message);
                assertEquals(new Town("Muğla"), file.rows(named, 50_000).get(before));
            }
        }
    }

    @Test
    void eachShapeHasTheSameRowsWhereverItIsCut() throws IOException {
        for (String text : List.of(
                "[" + ELM + "," + YEW + "]",
                "\n[\n  {\n    'age': 80,\n    'kind': 'elm'\n  },\n" + YEW + "\n]\n",
                "{\r\n  'age': 80,\r\n  'kind': 'elm'\r\n}\r\n" + YEW + "\r\n",
                ELM + "\n{'age':5,\n'kind':'yew'}\n",
                "[" + ELM + ",{'age':5,'kind':'yew',},]",
                ELM + YEW,
                ELM + " " + YEW + "\n",
                ELM + "\r" + YEW + "\r",
                "[" + ELM + "]\n[]\n[" + YEW + "]\n",
                "\uFEFF[" + ELM + "," + YEW + "]",
                "\uFEFF" + ELM + "\n\uFEFF" + YEW + "\n")) {
            assertEquals(TWO, file(text).rows(TREES), text);
            assertEquals(TWO, file(text).rows(TREES.format(), 5), text);
        }
        assertEquals(List.of(), file("[]").rows(TREES));
    }

    @Test
    void aDirectoryMayGiveTheOnlyComponentAsNull() throws IOException {
        record Place(String country) {}
        var file = new MemoryFile("country=__HIVE_DEFAULT_PARTITION__/a.json", MemoryFile.text("{\"id\":1}\n").bytes);
        assertEquals(List.of(new Place(null)), file.rows(Json.rows("in", Place.class)));
    }

    @Test
    void utf16IsRead() throws IOException {
        String kind = "ë😀".repeat(6000);
        String text = "{\"kind\":\"" + kind + "\"}\r\n";
        for (byte[] bytes : List.of(text.getBytes(UTF_16), ("\uFEFF" + text).getBytes(UTF_16LE))) {
            assertEquals(List.of(new Tree(null, kind)), new MemoryFile("wide", bytes).rows(TREES.format(), 9000));
            new MemoryFile("cut", Arrays.copyOf(bytes, bytes.length - 1))
                    .assertRefused(TREES, "line 1 is not valid UTF-16");
        }
        new MemoryFile("bare", text.getBytes(UTF_16LE)).assertRefused(TREES, "charset=UTF-16LE");
    }

    @Test
    void rowsAreReadBelowAMember() throws IOException {
        String page = "{'trees':[{'age':1}],'park':{'size':[3],'trees':%s},'next':null}\n";
        assertEquals(TWO, file(page.formatted("[" + ELM + "," + YEW + "]")).rows(BELOW));
        assertEquals(
                TWO,
                file(page.formatted(ELM) + page.formatted("null") + "[" + page.formatted("[" + YEW + "]") + "]")
                        .rows(BELOW));
        assertEquals(List.of(), file(page.formatted("[]")).rows(BELOW));
        file("{'park':{'Trees':[" + ELM + "]}}").assertRefused(BELOW, "no member park.trees among \"park.Trees\"");
    }

    @Test
    void aFileInWhichNothingMatchesFails() throws IOException {
        file("{'count':2,'park':{'trees':[" + ELM + "]}}")
                .assertRefused(TREES, "Json.rows(path, Tree.class, \"park\", \"trees\")");
        file("{'height':2}\n{'girth':1}\n").assertRefused(TREES, "among \"height\", \"girth\"");
        file("{'age':{'0':80},'kind':{'0':'elm'}}").assertRefused(TREES, "orient=\"records\"");
        assertThrows(
                UnreadableInput.class, () -> file("{'height':2}\n".repeat(3)).rows(TREES.format(), 4));
        Tree none = new Tree(null, null);
        assertEquals(
                List.of(none, none, TWO.get(0)),
                file("{'height':2}\n{'height':2}\n" + ELM).rows(TREES.format(), 4));
        assertEquals(List.of(none), file("{}\n").rows(TREES));
    }

    @Test
    void aStringTakesAnyValueAsItsText() throws IOException {
        assertEquals(
                List.of(new Tree(1L, "{\"a\":[1.50,\"é\",null]}")),
                file("{'kind': {'a': [1.50, 'é', null]}, 'age': 1}").rows(TREES));
    }

    @Test
    void brokenFilesAreRefusedAtTheirLine() {
        file("[\n" + ELM + ",\n" + YEW).assertRefused(TREES, "line 3: it ends within a value");
        file("[\n" + ELM + "\n" + YEW + "]").assertRefused(TREES, "line 3: Unexpected character");
        file("[\n" + ELM + ",\n{'age':'old'}]").assertRefused(TREES, "line 3: in column age");
        file("[\n[80,'elm']]").assertRefused(TREES, "line 2: the row is an array");
        file("{'age':[[\n" + ELM + "\n" + YEW + "\n").assertRefused(TREES, "line 1: ");
        file(ELM + "\n" + YEW + " x\n").assertRefused(TREES, "line 2: the line goes on");
        file(ELM + "\n[" + YEW + "]\n").assertRefused(TREES, "one whole object");
    }

    @Test
    @SuppressWarnings("try")
    void onlyARowOfADocumentMustFitTheMemory() throws IOException {
        String many = "[" + (ELM + ",").repeat(3000) + YEW + "]";
        try (var unused = new RecordLimit(1000).use()) {
            assertEquals(3001, file(many).rows(TREES).size());
            assertEquals(
                    3001,
                    file("{'other':" + many + ",'park':{'trees':" + many + "}}")
                            .rows(BELOW)
                            .size());
            file("{'trees':" + many + "}").assertRefused(TREES, "Tree.class, \"trees\")");
            file("{'age':1,'trees':" + many + "}").assertRefused(TREES, "rondo.max-record-size");
        }
    }

    @Test
    void aSampleFindsTheRowsWithoutARecord() throws IOException {
        MemoryFile file = file("{'links':['a'],'park':{'trees':[{'a':1,'b':[0.50]},{'a':'x'},{}]}}");
        assertEquals(
                new JsonSample(
                        "an array below park.trees",
                        List.of(Map.of("a", 1L, "b", List.of(new BigDecimal("0.50"))), Map.of("a", "x")),
                        0),
                JsonSample.of(whole(file), PlaceSearch.in(whole(file), ""), 2));
        assertEquals(".", place("{'trees':[{}]}\n".repeat(2), ""));
        assertEquals(RowPlace.TOP, PlaceSearch.in(whole(new MemoryFile("a.jsonl", file("{'trees':[{}]}").bytes)), ""));
    }

    @Test
    void noArrayIsChosenByItsLength() throws IOException {
        String large = "{'n':'%s'},".formatted("x".repeat(1000)).repeat(5000) + "{}";
        for (String rows : List.of("", "{}", "{},{}", large)) {
            assertEquals("a.b", place("{'n':[1],'a':{'b':[" + rows + "]}}", ""));
            for (String others : List.of("", "{}", "[1]")) {
                assertInDoubt("{'a':[" + rows + "],'x':{'b':[" + others + "]}}", "--json-path a or --json-path x.b");
            }
        }
        assertEquals(".", place("{'type':'Line','coordinates':[[1,2],[3,4]]}", ""));
    }

    @Test
    void aPathChoosesTheRows() throws IOException {
        String text = "{'a':[{}],'b.c':{'d':[[1]]}}";
        for (String path : List.of("a", ".a", "$.a", "$.a[*]", ".a[]")) {
            assertEquals("a", place(text, path));
        }
        assertEquals(".", place(text, "$"));
        assertEquals("\"b.c\".*", place(text, "\"b.c\".*"));
        assertEquals(
                new RowPlace(RowShape.ARRAYS, List.of("b.c", "d")), PlaceSearch.in(whole(file(text)), "\"b.c\".d"));
        assertThrows(IllegalPlan.class, () -> place(text, "a[0].b"));
    }

    @Test
    void theLayoutsOfPandasAreReadOrNamed() throws IOException {
        assertEquals("data", place("{'schema':{'fields':[{},{}],'primaryKey':['index']},'data':[{'a':1}]}", ""));
        assertEquals("*", place("{'0':{'a':1,'b':'x'},'1':{'a':2,'b':'y'}}", ""));
        assertEquals("*", place("{'0':{'a':1,'b':'x'}}", ""));
        assertInDoubt("{'columns':['a'],'index':[0],'data':[[1]]}", "orient=\"split\"");
        assertInDoubt("{'columns':['a'],'data':[]}", "orient=\"split\"");
        assertInDoubt("{'a':{'0':1,'1':'x'}}", "orient=\"columns\"");
        assertInDoubt("{'a':{'r1':1,'r2':2.5},'b':{'r1':'x','r2':null}}", "orient=\"columns\"");
        assertInDoubt("{'0':{'a':1,'b':2},'1':{'a':3,'b':4}}", "orient=\"index\", give --json-path '*'");
    }

    @Test
    void anEmptyMemberIsLikeNoOther() throws IOException {
        assertEquals("data.users", place("{'data':{'users':[{'id':1},{'id':2}]},'extensions':{}}", ""));
        assertEquals("data.users", place("{'extensions':{},'data':{'users':[{'id':1}]}}", ""));
        assertEquals("*", place("{'a':{},'b':{'n':1},'c':{},'d':{'n':2}}", ""));
    }

    @Test
    void oneRowOfLinesIsNoEnvelope() throws IOException {
        String row = "{'id':1,'items':[{'sku':'a'}]}\n";
        for (String text : List.of(row, "{'id':1,'tags':[]}\n")) {
            var part = new MemoryFile("out/part-r-00000.json", file(text).bytes);
            assertEquals(RowPlace.TOP, PlaceSearch.in(whole(part), ""));
        }
        RowPlace first = PlaceSearch.in(whole(file(row)), "");
        PlaceSearch.confirm(whole(file(row)), first);
        String message = assertThrows(IllegalPlan.class, () -> PlaceSearch.confirm(whole(file(row + row)), first))
                .getMessage();
        assertTrue(message.contains("--json-path items") && message.contains("--json-path ."), message);
    }

    @Test
    void aFirstLineThatIsCutLeavesTheRowsAtTheTop() throws IOException {
        assertEquals(RowPlace.TOP.path(), place("{'tags':[],'items':[{'a':1\n{'tags':[],'items':[]}\n", ""));
    }

    private static void assertInDoubt(String text, String part) {
        String message = assertThrows(IllegalPlan.class, () -> place(text, "")).getMessage();
        assertTrue(message.contains(part), message);
    }

    private static String place(String text, String path) throws IOException {
        return PlaceSearch.in(whole(file(text)), path).path();
    }

    private static JsonFile whole(MemoryFile file) {
        return new JsonFile(file, file.slice(0, file.bytes.length), Optional.empty());
    }

    @Test
    void aMisspeltComponentIsRefused() throws IOException {
        record Order(long id, Double ammount) {}
        record Swapped(long id, Double amuont) {}
        record Outer(List<Order> orders) {}
        record Excused(long id, @Column(optional = true) Double ammount) {}
        record Home(long id, String address2, Double minPrice) {}
        var orders = Json.rows("in", Order.class);
        String row = "{'id':1,'amount':7.5,'address1':'a','max_price':1}\n";
        file(row)
                .assertRefused(orders, "no object has a member ammount for the record Order, but some have \"amount\"");
        file("[" + row + "]").assertRefused(Json.rows("in", Swapped.class), "@Column(optional = true)");
        file("{'orders':[" + row + "]}").assertRefused(Json.rows("in", Outer.class), "ammount");
        assertThrows(UnreadableInput.class, () -> file(row.repeat(9)).rows(orders.format(), 100));

        assertEquals(1, file(row).rows(Json.rows("in", Excused.class)).size());
        assertEquals(1, file(row).rows(Json.rows("in", Home.class)).size());
        String sparse = row.repeat(9) + "{'id':2,'ammount':null}\n" + row.repeat(9);
        assertEquals(19, file(sparse).rows(orders.format(), 100).size());
    }

    @Test
    void freeFormComponentsAreWrittenBackUnchanged() throws IOException {
        record Event(Map<String, Object> map, List<Object> list, Object any, List<Map<String, ?>> maps) {}
        String numbers = "[1,1.50,1e3,-0,-0.0,1E+400,0.00000001,123456789012345678901234567890,NaN]";
        MemoryFile file =
                file("{'map':{'z':" + numbers + ",'a':null,'é😀':{}},'list':[2,'2',true],'any':'2','maps':[{}]}\n"
                        + "{'map':null,'list':[],'any':2,'maps':null}\n");
        List<Event> events = file.rows(Json.rows("in", Event.class));
        assertEquals(List.of(2L, "2", true), events.get(0).list());
        assertEquals(1000, ((Number) ((List<?>) events.get(0).map().get("z")).get(2)).intValue());
        assertEquals(
                new String(file.bytes, UTF_8),
                new String(MemoryFile.of(Json.rows("out"), Event.class, events).bytes, UTF_8));
        file("{'map':[1]}").assertRefused(Json.rows("in", Event.class), "declare it as Object");
    }

    @Test
    void otherTypesForFreeFormJsonNameThoseThatWork() {
        abstract class JsonNode {}
        record WithNode(JsonNode payload) {}
        record WithHashMap(HashMap<String, Object> payload) {}
        record Nested(List<Nested> children) {}
        for (Class<?> type : List.of(WithNode.class, WithHashMap.class, Nested.class)) {
            String message =
                    assertThrows(IllegalPlan.class, () -> Json.rows("in", type)).getMessage();
            assertTrue(message.contains("Map<String, Object>, a List<Object> or an Object"), message);
        }
    }

    private static MemoryFile file(String text) {
        return new MemoryFile("a.json", text.replace('\'', '"').getBytes(UTF_8));
    }

    @Test
    void numbersThatJsonLacksAreTextOrNull() throws IOException {
        record Odd(double real, Float single, List<Double> more) {}
        List<Odd> rows = List.of(new Odd(Double.NaN, Float.POSITIVE_INFINITY, List.of(Double.NEGATIVE_INFINITY, 0.5)));
        assertEquals(
                "{\"real\":\"NaN\",\"single\":\"Infinity\",\"more\":[\"-Infinity\",0.5]}\n",
                new String(MemoryFile.of(Json.rows("out"), Odd.class, rows).bytes, StandardCharsets.UTF_8));
        assertEquals(
                "{\"real\":null,\"single\":null,\"more\":[null,0.5]}\n",
                new String(
                        MemoryFile.of(Json.rows("out", Json.NonFinite.NULL), Odd.class, rows).bytes,
                        StandardCharsets.UTF_8));
    }
}
