package io.rondo.tests.released;

import io.rondo.base.rpc.RpcMethod;
import java.io.IOException;
import java.lang.reflect.Field;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Whatever is stored, or sent between daemons and clients, keeps its numbers. */
class ReleasedDataTest {
    private static final Pattern ENCODED = Pattern.compile("Wire\\.of\\(\\s*([\\w.]+)\\.class");

    /** Enums whose ordinals are written without {@code Wire}. */
    private static final Set<String> ORDINALS = Set.of("CaptureKind", "JoinStrategy");

    @Test
    void fieldsAreOnlyAppended() throws IOException, IllegalAccessException {
        StoredOrder order = new StoredOrder();
        for (MainSource source : MainSource.all()) {
            // A driver and its executors run the same jar, and store nothing.
            if (source.name().startsWith("io.rondo.spark.")) {
                continue;
            }
            ENCODED.matcher(source.text()).results().forEach(use -> order.add(source.resolve(use.group(1))));
            if (ORDINALS.contains(source.name().substring(source.packageName().length() + 1))) {
                order.add(source.type());
            }
            if (source.text().contains("new RpcMethod<")) {
                addCalls(source.type(), order);
            }
        }

        ReleasedList.named("stored.txt", Promise.DATA).check(order.listing());
    }

    private static void addCalls(Class<?> protocol, StoredOrder order) throws IllegalAccessException {
        for (Field field : protocol.getDeclaredFields()) {
            if (field.getType() == RpcMethod.class) {
                field.setAccessible(true);
                order.add((RpcMethod<?, ?>) field.get(null));
            }
        }
    }
}
