package io.rondo.base.rpc;

import io.rondo.base.error.RondoException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** The methods that one server offers. Built once, then passed to {@link RpcNetwork#serve}. */
public final class RpcServices {
    private final Map<String, Binding<?, ?>> bindings = new LinkedHashMap<>();

    private Consumer<Forbidden> forbidden = call -> {};

    /** A call that was refused because of the caller's role or certificate. */
    public record Forbidden(Caller caller, String method, RondoException refusal) {}

    /** A method and its handler. */
    public record Binding<Q, A>(RpcMethod<Q, A> method, RpcHandler<Q, A> handler) {}

    public <Q, A> RpcServices on(RpcMethod<Q, A> method, RpcHandler<Q, A> handler) {
        if (bindings.putIfAbsent(method.name(), new Binding<>(method, handler)) != null) {
            throw new IllegalArgumentException("two handlers for the method " + method.name());
        }
        return this;
    }

    /** Replaces the handler of a method that is offered here by one that wraps it. */
    public <Q, A> RpcServices around(RpcMethod<Q, A> method, UnaryOperator<RpcHandler<Q, A>> wrapping) {
        bindings.put(method.name(), new Binding<>(method, wrapping.apply(handler(method))));
        return this;
    }

    /** The handler of a method that is offered here. */
    @SuppressWarnings("unchecked") // on() takes only handlers that fit their method
    public <Q, A> RpcHandler<Q, A> handler(RpcMethod<Q, A> method) {
        return (RpcHandler<Q, A>) bindings.get(method.name()).handler();
    }

    public Map<String, Binding<?, ?>> bindings() {
        return Map.copyOf(bindings);
    }

    /** Sets the listener for calls that no handler sees. */
    public RpcServices onForbidden(Consumer<Forbidden> listener) {
        forbidden = listener;
        return this;
    }

    /** Tells the listener of a call that no handler sees, and returns the refusal. */
    public RondoException forbid(Caller caller, String method, RondoException refusal) {
        forbidden.accept(new Forbidden(caller, method, refusal));
        return refusal;
    }
}
