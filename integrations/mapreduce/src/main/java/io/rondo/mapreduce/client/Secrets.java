package io.rondo.mapreduce.client;

import io.rondo.base.config.SettingKey;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.hadoop.conf.Configuration;

/** Finds the properties of a job that must not be stored with it on a cluster. */
final class Secrets {
    private static final Pattern KEY = Pattern.compile("(?i).*(password|passwd|keystore\\.pass|secret|credential"
            + "|(secret|access|encryption|private)[._-]?key(id)?|(session|refresh|access)[._-]?token"
            + "|auth[._-]?(pass|token)|api[._-]?key)"
            + "|fs\\.azure\\.(account\\.key|sas)\\.(?!expiry\\.period$).*");

    private static final Pattern URL_WITH_PASSWORD = Pattern.compile(
            "(?is)(jdbc:|\\w[\\w+.-]*:(?=//)).*(\\W(password|pwd)=(?!\\$\\{env\\.)|//[^/@:]*:(?!\\$\\{env\\.)[^/@]*@).*");

    /** Hadoop replaces it in the process that reads the property. */
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{env\\.\\w+}");

    private static final Pattern HARMLESS = Pattern.compile("(?i)|true|false");

    /** Names the properties and variables that are stored with the job, however secret they look. */
    private static final String STORED = "mapreduce.job.stored-properties";

    private static final Pattern VARIABLE_LISTS =
            Pattern.compile("stream\\.addenvironment|mapred\\.child\\.env|mapreduce\\.(map|reduce)\\.env");

    private static final Pattern ASSIGNMENT = Pattern.compile("(\\w+)=([^\\s,]*)");

    private Secrets() {}

    /**
     * The secret properties that tasks can do without, with their values as they were set. Any other is refused, since a
     * task that takes a default in its place would give a wrong result. What the job's jars have is stored anyway.
     */
    static Map<String, String> in(Configuration conf, JarredSettings sent) throws IOException {
        Map<String, String> found = new TreeMap<>();
        Set<String> urls = new TreeSet<>();
        Set<String> others = new TreeSet<>();
        Collection<String> stored = conf.getTrimmedStringCollection(STORED);
        for (Map.Entry<String, String> property : conf) {
            String key = property.getKey();
            String value = property.getValue().strip();
            boolean url = URL_WITH_PASSWORD.matcher(value).matches();
            boolean secret = isSecret(key, value) && !Submission.isDefault(conf, key);
            List<String> variables = secretVariables(key, value);
            if (stored.contains(key) || (!url && !secret && variables.isEmpty()) || sent.has(conf, key)) {
                continue;
            }
            variables.stream().filter(name -> !stored.contains(name)).forEach(others::add);
            if (url) {
                urls.add(key);
            } else if (secret
                    && (key.startsWith("fs.") || key.equals(SettingKey.SECRETS.key()) || isOfSite(conf, key))) {
                found.put(key, property.getValue());
            } else if (secret) {
                others.add(key);
            }
        }
        if (!urls.isEmpty() || !others.isEmpty()) {
            throw refusal(urls, others, stored);
        }
        return found;
    }

    private static List<String> secretVariables(String key, String value) {
        return !VARIABLE_LISTS.matcher(key).matches()
                ? List.of()
                : ASSIGNMENT
                        .matcher(value)
                        .results()
                        .filter(one -> isSecret(one.group(1), one.group(2)))
                        .map(one -> one.group(1))
                        .toList();
    }

    private static boolean isSecret(String name, String value) {
        return (KEY.matcher(name).matches() || name.equals(SettingKey.SECRETS.key()))
                && !HARMLESS.matcher(value).matches()
                && !VARIABLE.matcher(value).matches();
    }

    /** A site's files have passwords for its daemons, which every job inherits. */
    private static boolean isOfSite(Configuration conf, String key) {
        return Stream.of("hadoop.", "dfs.", "yarn.", "ssl.").anyMatch(key::startsWith)
                || HadoopSettings.isOfSite(conf, key);
    }

    private static Refusals.Refused refusal(Set<String> urls, Set<String> others, Collection<String> stored) {
        List<String> sentences = new ArrayList<>();
        urls.forEach(
                key -> sentences.add("The URL in " + key + " has a password, which would be stored with the job."));
        others.forEach(name -> sentences.add(name + " looks like a secret, and would be stored with the job."));
        String all = Stream.of(stored, urls, others).flatMap(Collection::stream).collect(Collectors.joining(","));
        return new Refusals.Refused(String.join(" ", sentences) + " Write ${env.NAME} in a secret's place, and set the"
                + " variable NAME here and on the workers, or allow it with -D " + STORED + "=" + all + ".");
    }
}
