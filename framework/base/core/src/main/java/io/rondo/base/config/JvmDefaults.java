package io.rondo.base.config;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TimeZone;

/**
 * The defaults of the submitting JVM, with which the processes of a job's tasks start. Each is empty if tasks are not to get it. Locales
 * are language tags.
 */
public record JvmDefaults(String zone, String charset, String locale, String formats, String display) {
    /** The job's setting that holds them. Jobs of Hadoop on a cluster lack it, as do those of 0.7.0. */
    public static final String SETTING = "rondo.submitter-defaults";

    /** The system property with the zone that a task's process would have if it had not been given one. */
    public static final String ZONE_OF_WORKER = "rondo.worker-zone";

    public static final String ZONE_OPTION = "-Duser.timezone=";

    private static final JvmDefaults NONE = new JvmDefaults("", "", "", "", "");

    /** @param options of the tasks' JVMs, which win; a locale is chosen as a whole */
    public static JvmDefaults ofThisJvm(List<String> options) {
        Charset charset = Charset.defaultCharset();
        boolean isUnchosen = charset.equals(StandardCharsets.US_ASCII); // what Java 17 makes of the locale C
        boolean hasLocale = has(options, "user\\.(language|country|region|script|variant|extensions)(\\.\\w+)?");
        return new JvmDefaults(
                has(options, "user\\.timezone") ? "" : TimeZone.getDefault().getID(),
                has(options, "file\\.encoding") || isUnchosen ? "" : charset.name(),
                hasLocale ? "" : Locale.getDefault().toLanguageTag(),
                hasLocale ? "" : Locale.getDefault(Locale.Category.FORMAT).toLanguageTag(),
                hasLocale ? "" : Locale.getDefault(Locale.Category.DISPLAY).toLanguageTag());
    }

    private static boolean has(List<String> options, String property) {
        return options.stream().anyMatch(option -> option.matches("(?s)-D" + property + "=.*"));
    }

    public static JvmDefaults ofJob(Map<String, String> settings) {
        String[] words = settings.getOrDefault(SETTING, "").split(",", -1);
        return words.length == 5 ? new JvmDefaults(words[0], words[1], words[2], words[3], words[4]) : NONE;
    }

    /** The value of {@link #SETTING}. */
    public String text() {
        return String.join(",", zone.replace(',', ' '), charset, locale, formats, display);
    }

    /** The options that give them to a JVM. */
    public List<String> options() {
        List<String> options = new ArrayList<>();
        if (!zone.isEmpty()) {
            options.add(ZONE_OPTION + zone);
        }
        if (!charset.isEmpty()) {
            options.add("-Dfile.encoding=" + charset);
        }
        if (!locale.isEmpty()) {
            addLocale(locale, "", options);
        }
        if (!formats.equals(locale)) {
            addLocale(formats, ".format", options);
        }
        if (!display.equals(locale)) {
            addLocale(display, ".display", options);
        }
        return options;
    }

    /** Names the empty parts too, which the JVM would take from its machine. */
    private static void addLocale(String tag, String category, List<String> options) {
        Locale locale = Locale.forLanguageTag(tag);
        List<String> extensions = new ArrayList<>();
        for (char key : locale.getExtensionKeys()) {
            extensions.add(key + "-" + locale.getExtension(key));
        }
        options.add("-Duser.language" + category + "=" + locale.getLanguage());
        options.add("-Duser.script" + category + "=" + locale.getScript());
        options.add("-Duser.country" + category + "=" + locale.getCountry());
        options.add("-Duser.variant" + category + "=" + locale.getVariant());
        options.add("-Duser.extensions" + category + "=" + String.join("-", extensions));
    }
}
