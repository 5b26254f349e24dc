package io.rondo.mapreduce.client;

import io.rondo.base.config.SettingKey;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.apache.hadoop.conf.Configuration;

/** Finds the properties of a job that must not be stored with it on a cluster. */
final class Secrets {
    private static final Pattern KEY = Pattern.compile("(?i).*(password|passwd|keystore\\.pass|secret|credential"
            + "|(secret|access|encryption|private)[._-]?key(id)?|(session|refresh|access)[._-]?token)"
            + "|fs\\.azure\\.(account\\.key|sas)\\.(?!expiry\\.period$).*");

    private static final Pattern URL_WITH_PASSWORD =
            Pattern.compile("(?is)jdbc:.*(\\W(password|pwd)=(?!\\$\\{env\\.)|//[^/@:]*:(?!\\$\\{env\\.)[^/@]*@).*");

    /** Hadoop replaces it in the process that reads the property. */
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{env\\.\\w+}");

    private static final Pattern HARMLESS = Pattern.compile("(?i)|true|false");

    private Secrets() {}

    /** The secret properties with their values as they were set. */
    static Map<String, String> in(Configuration conf) throws Refusals.Refused {
        Map<String, String> found = new TreeMap<>();
        for (Map.Entry<String, String> property : conf) {
            String key = property.getKey();
            String value = property.getValue().strip();
            if (URL_WITH_PASSWORD.matcher(value).matches()) {
                throw new Refusals.Refused("The URL in " + key + " has a password, which would be stored with the job."
                        + " Write ${env.NAME} in its place, and set the variable NAME here and on the workers.");
            }
            boolean secret = KEY.matcher(key).matches() || key.equals(SettingKey.SECRETS.key());
            if (secret
                    && !HARMLESS.matcher(value).matches()
                    && !VARIABLE.matcher(value).matches()
                    && !Submission.isDefault(conf, key)) {
                found.put(key, property.getValue());
            }
        }
        return found;
    }
}
