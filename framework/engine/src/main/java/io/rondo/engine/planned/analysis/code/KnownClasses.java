package io.rondo.engine.planned.analysis.code;

import io.rondo.api.Plan;
import io.rondo.engine.data.bytecode.Stateless;
import io.rondo.engine.data.codec.Copies;
import io.rondo.engine.data.codec.DataType;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Set;
import java.util.regex.Pattern;
import org.objectweb.asm.tree.MethodInsnNode;

/** What is known without bytecode about the classes of the JDK and of Rondo. */
public final class KnownClasses {
    private static final Pattern CONSTANT = Pattern.compile("java\\.(time\\.format\\.DateTimeFormatter|lang\\.Class"
            + "|math\\.MathContext|net\\.URI|nio\\.charset\\.Charset|util\\.(Locale|Currency|regex\\.Pattern))");

    /** Their methods run code that the call does not name. */
    private static final Pattern REFLECTIVE = Pattern.compile("java/lang/(reflect|invoke)/.*");

    /** Their methods touch only their receivers and arguments. Any other may reach a file, a socket or a thread. */
    private static final Pattern CONFINED = Pattern.compile("\\[.*|java/(lang/(?!System$|Thread$|Runtime$|Process)\\w+"
            + "|util/(?!logging|prefs|Timer).*|(time|math|text|nio/charset)/.*|nio/\\w+|security/MessageDigest"
            + "|net/(URI|URLDecoder|URLEncoder)|io/(String|ByteArray)\\w+|.*Exception)");

    /** These calls, as {@code owner.name}, change neither. */
    private static final Pattern READING = Pattern.compile(".*\\.<init>|\\[.*|java/(time|math)/.*"
            + "|java/lang/(String|Boolean|Character|Byte|Short|Integer|Long|Float|Double|Number|Math|StrictMath|Enum"
            + "|Object|Class)\\.(?!getChars).*|java/util/(Objects|Optional|UUID|regex/Pattern)\\..*"
            + "|java/util/\\w*(Collection|List|Set|Map|Entry|Arrays)\\.(get\\w*|contains\\w*|size|isEmpty|indexOf"
            + "|of|asList|binarySearch|(floor|ceiling|lower|higher)\\w*)");

    private static final Set<String> LOGGERS = Set.of(
            "java.lang.System$Logger",
            "java.util.logging.Logger",
            "org.slf4j.Logger",
            "org.slf4j.spi.LoggingEventBuilder",
            "org.apache.commons.logging.Log",
            "org.apache.log4j.Logger",
            "org.apache.logging.log4j.Logger");

    private static final Pattern LOGGING_LIBRARIES =
            Pattern.compile("(org\\.slf4j|ch\\.qos|org\\.apache\\.(commons\\.)?log).*");

    /** The JDK's calls, as {@code owner.name}. Most programs never need these patterns compiled. */
    private static final class Calls {
        /** These change their receiver. */
        static final Pattern CHANGING = Pattern.compile(
                "java/util/(?!Optional|Locale|UUID|function/|stream/|logging/|regex/Pattern)[\\w/$]+\\.((add|put|remove|retain"
                        + "|set|replace|compute|offer|poll)\\w*|clear|merge|sort|push|pop|load|flip|take|\\w+And[A-Z]\\w*"
                        + "|increment|decrement|accumulate|reset|lazySet)"
                        + "|java/util/(\\w*Random|StringTokenizer)\\.next\\w*"
                        + "|java/util/\\w*Calendar\\.(set\\w*|add|roll|clear)|java/util/(Scanner|Formatter|regex/Matcher|zip/(CRC|Adler|\\w+flater)\\w*)\\.\\w+"
                        + "|java/text/\\w+\\.(format|(parse|set|apply)\\w*)"
                        + "|java/lang/StringBu\\w+\\.((append|delete|set)\\w*|insert|replace|reverse)"
                        + "|java/nio/\\w*Buffer\\.(put\\w*|clear|flip|rewind|compact)"
                        + "|java/io/\\w+\\.(write|append|read|print)\\w*"
                        + "|(java/security/MessageDigest|javax/crypto/(Mac|Cipher))\\.(update|digest|reset|init|doFinal)");

        /** These are static, and change their first argument. */
        static final Pattern CHANGING_ARGUMENT = Pattern.compile(
                "java/util/(Collections|Arrays)\\.(addAll|setAll|replaceAll|sort|fill|shuffle|reverse|rotate|swap|parallel\\w+)");
    }

    private KnownClasses() {}

    public static boolean isOfJdk(Class<?> type) {
        return type.getClassLoader() == null || type.getClassLoader() == ClassLoader.getPlatformClassLoader();
    }

    /** Of the API or the engine, whose objects hold the user's functions, and show no state to them. */
    public static boolean isOfRondo(Class<?> type) {
        if (Stateless.class.isAssignableFrom(type)) {
            return true;
        }
        return type.getName().startsWith("io.rondo.")
                && (type.getProtectionDomain() == Plan.class.getProtectionDomain()
                        || type.getProtectionDomain() == KnownClasses.class.getProtectionDomain())
                && (type.getName().startsWith("io.rondo.api.")
                        || type.getName().startsWith("io.rondo.plan.")
                        || type.getName().startsWith("io.rondo.engine."));
    }

    /** Whether no object of this declared type can change. An enum may, as a singleton with fields does. */
    public static boolean isConstant(Class<?> type) {
        if (type.isEnum() && !isOfJdk(type)) {
            for (Field field : type.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers())
                        && !(Modifier.isFinal(field.getModifiers()) && isValue(field.getType()))) {
                    return false;
                }
            }
        }
        return isValue(type);
    }

    private static boolean isValue(Class<?> type) {
        return !Copies.needed(DataType.of(type))
                || Stateless.class.isAssignableFrom(type)
                || CONSTANT.matcher(type.getName()).matches();
    }

    /** Of the program or one of its libraries. */
    public static boolean isOfUser(Class<?> type) {
        return !type.isArray() && !isOfJdk(type) && !isOfRondo(type);
    }

    public static boolean isReflective(MethodInsnNode call) {
        return REFLECTIVE.matcher(call.owner).matches();
    }

    public static boolean isConfined(MethodInsnNode call) {
        return call.name.equals("arraycopy") || CONFINED.matcher(call.owner).matches();
    }

    public static boolean onlyReads(MethodInsnNode call) {
        return READING.matcher(call.owner + "." + call.name).matches();
    }

    /**
     * Whether a method of the JDK is known to change its receiver, or its first argument if it is static.
     *
     * @param method as {@code owner.name}
     */
    public static boolean changesFirstOperand(String method, boolean isStatic) {
        return (isStatic ? Calls.CHANGING_ARGUMENT : Calls.CHANGING)
                .matcher(method)
                .matches();
    }

    /** Goes by the class's name, with dots or slashes. */
    public static boolean isLogger(String className) {
        String name = className.replace('/', '.');
        return name.endsWith("Logger")
                || name.matches(".*\\.(logging|log|util)\\.Log")
                || name.endsWith("LoggingEventBuilder")
                || name.endsWith(".log4j.LogBuilder");
    }

    /** Whether it is a logger of a well-known library, which keeps nothing that a program reads. */
    public static boolean isLibraryLogger(Class<?> type) {
        if (type == null
                || type == Object.class
                || !(isOfJdk(type) || LOGGING_LIBRARIES.matcher(type.getName()).matches())) {
            return false;
        }
        boolean found = LOGGERS.contains(type.getName()) || isLibraryLogger(type.getSuperclass());
        for (Class<?> implemented : type.getInterfaces()) {
            found |= isLibraryLogger(implemented);
        }
        return found;
    }
}
