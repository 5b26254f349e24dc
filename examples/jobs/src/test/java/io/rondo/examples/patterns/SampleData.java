package io.rondo.examples.patterns;

import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Random inputs. Some users have no visits, and some visitors are no known users. */
final class SampleData {
    private static final List<String> PAGES = List.of("home", "cart", "search", "help", "news");
    private static final List<String> WORDS =
            List.of("a the of map reduce straße 数据 día key value sort join".split(" "));

    record Visit(String user, String page, LocalDateTime time, int millis) {}

    /** The visits, in the order of time. No two have the same response time. */
    final List<Visit> visits = new ArrayList<>();

    final Map<String, String> countries = new TreeMap<>();
    final Map<String, List<String>> documents = new TreeMap<>();

    SampleData(Random random) {
        LocalDateTime time = LocalDateTime.of(2025, 12, 31, 0, 0);
        List<Integer> responses =
                new ArrayList<>(IntStream.range(0, 600).boxed().toList());
        Collections.shuffle(responses, random);
        for (int response : responses) {
            time = time.plusSeconds(1 + random.nextInt(600));
            visits.add(new Visit("usér" + random.nextInt(20), any(PAGES, random), time, 7 * response));
        }
        for (int user = 5; user < 25; user++) {
            countries.put("usér" + user, any(List.of("NL", "DE", "JP"), random));
        }
        for (int document = 0; document < 500; document++) {
            documents.put(
                    "doc" + document,
                    Stream.generate(() -> any(WORDS, random))
                            .limit(1 + random.nextInt(12))
                            .toList());
        }
    }

    private static String any(List<String> choices, Random random) {
        return choices.get(random.nextInt(choices.size()));
    }

    Stream<String> visitLines() {
        return Stream.concat(
                Stream.of("user,page,time,millis"),
                visits.stream().map(visit -> visit.user + "," + visit.page + "," + visit.time + "," + visit.millis));
    }

    Stream<String> userLines() {
        return Stream.concat(
                Stream.of("name,country"), countries.keySet().stream().map(user -> user + "," + countries.get(user)));
    }

    Stream<String> documentLines() {
        return documents.keySet().stream().map(name -> name + "\t" + String.join(" ", documents.get(name)));
    }

    /** The response times of each page, in rising order. */
    Map<String, List<Integer>> responses() {
        return visits.stream()
                .sorted(Comparator.comparingInt(Visit::millis))
                .collect(Collectors.groupingBy(Visit::page, Collectors.mapping(Visit::millis, Collectors.toList())));
    }
}
