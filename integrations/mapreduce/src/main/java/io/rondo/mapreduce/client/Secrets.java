package io.rondo.mapreduce.client;

import io.rondo.base.config.SettingKey;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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
     * task that takes a default in its place would give a wrong result.
     */
    static Map<String, String> in(Configuration conf) throws Refusals.Refused {
        Map<String, String> found = new TreeMap<>();
        Collection<String> stored = conf.getTrimmedStringCollection(STORED);
        for (Map.Entry<String, String> property : conf) {
            String key = property.getKey();
            if (stored.contains(key)) {
                continue;
            }
            String value = property.getValue().strip();
            if (URL_WITH_PASSWORD.matcher(value).matches()) {
                throw new Refusals.Refused("The URL in " + key + " has a password, which would be stored with the job."
                        + " Write ${env.NAME} in its place, and set the variable NAME here and on the workers.");
            }
            if (VARIABLE_LISTS.matcher(key).matches()) {
                for (Matcher one = ASSIGNMENT.matcher(value); one.find(); ) {
                    if (isSecret(one.group(1), one.group(2)) && !stored.contains(one.group(1))) {
                        throw refusal(one.group(1));
                    }
                }
            }
            if (isSecret(key, value) && !Submission.isDefault(conf, key)) {
                if (!key.startsWith("fs.") && !key.equals(SettingKey.SECRETS.key()) && !isOfSite(conf, key)) {
                    throw refusal(key);
                }
                found.put(key, property.getValue());
            }
        }
        return found;
    }

    private static boolean isSecret(String name, String value) {
        return (KEY.matcher(name).matches() || name.equals(SettingKey.SECRETS.key()))
                && !HARMLESS.matcher(value).matches()
                && !VARIABLE.matcher(value).matches();
    }

    /** A site's files have passwords for its daemons, which every job inherits. */
    private static boolean isOfSite(Configuration conf, String key) {
        return Stream.of("hadoop.", "dfs.", "yarn.", "ssl.").anyMatch(key::startsWith)
                || Stream.of(conf.getPropertySources(key)).anyMatch(source -> source.endsWith("-site.xml"));
    }

    private static Refusals.Refused refusal(String name) {
        return new Refusals.Refused(name + " looks like a secret, and would be stored with the job. Set it to"
                + " ${env.NAME}, and the variable NAME here and on the workers, or allow it with -D " + STORED + "="
                + name + ".");
    }
}
