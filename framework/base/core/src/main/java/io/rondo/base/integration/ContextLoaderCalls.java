package io.rondo.base.integration;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Calls an integration's object with a context class loader that sees the integration, since libraries such as Hadoop
 * look there for their own classes and resources. A job's loader does, and is left in place.
 */
record ContextLoaderCalls(Object target) implements InvocationHandler {
    /** Returns an object with the public interfaces of {@code target}, of which {@code type} is one. */
    static <T> T around(Class<T> type, T target) {
        Class<?>[] interfaces = Stream.<Class<?>>iterate(target.getClass(), Objects::nonNull, Class::getSuperclass)
                .flatMap(each -> Stream.of(each.getInterfaces()))
                .filter(each -> Modifier.isPublic(each.getModifiers()))
                .distinct()
                .toArray(Class<?>[]::new);
        return type.cast(
                Proxy.newProxyInstance(target.getClass().getClassLoader(), interfaces, new ContextLoaderCalls(target)));
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        ClassLoader own = target.getClass().getClassLoader();
        if (Stream.iterate(before, Objects::nonNull, ClassLoader::getParent).noneMatch(own::equals)) {
            thread.setContextClassLoader(own);
        }
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        } finally {
            thread.setContextClassLoader(before);
        }
    }
}
