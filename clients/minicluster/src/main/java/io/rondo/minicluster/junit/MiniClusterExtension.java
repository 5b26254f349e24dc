package io.rondo.minicluster.junit;

import io.rondo.base.config.Settings;
import io.rondo.base.error.RondoException;
import io.rondo.client.Rondo;
import io.rondo.minicluster.MiniCluster;
import io.rondo.minicluster.MiniClusterSettings;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/** Starts the cluster when the first test needs it and closes it after the last. */
final class MiniClusterExtension implements ParameterResolver, AfterAllCallback {
    private MiniCluster own;

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        Class<?> type = parameter.getParameter().getType();
        return type == MiniCluster.class || type == Rondo.class;
    }

    @Override
    public synchronized Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        MiniCluster found = cluster(context);
        return parameter.getParameter().getType() == Rondo.class ? found.client() : found;
    }

    @SuppressWarnings("deprecation") // JUnit 5, with which users may test, has no other method
    private MiniCluster cluster(ExtensionContext context) {
        MiniClusterTest shape = context.getRequiredTestClass().getAnnotation(MiniClusterTest.class);
        if (shape.shared()) { // annotations are equal if their values are
            return context.getRoot()
                    .getStore(ExtensionContext.Namespace.create(MiniClusterExtension.class))
                    .getOrComputeIfAbsent(shape, MiniClusterExtension::start, MiniCluster.class);
        }
        if (own == null) {
            own = start(shape);
        }
        return own;
    }

    private static MiniCluster start(MiniClusterTest shape) {
        return MiniCluster.start(MiniClusterSettings.small()
                .with(shape.masters(), shape.nodes(), shape.workers())
                .with(settings(shape.settings())));
    }

    private static Settings settings(String... given) {
        Map<String, String> settings = new HashMap<>();
        for (String setting : given) {
            int equals = setting.indexOf('=');
            if (equals <= 0) {
                throw RondoException.user(
                        "bad-setting", "A setting of @MiniClusterTest is key=value, not " + setting + ".");
            }
            settings.put(setting.substring(0, equals), setting.substring(equals + 1));
        }
        return Settings.of(settings);
    }

    @Override
    public synchronized void afterAll(ExtensionContext context) {
        if (own != null) {
            own.close();
            own = null;
        }
    }
}
