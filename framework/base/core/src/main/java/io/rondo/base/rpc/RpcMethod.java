package io.rondo.base.rpc;

import java.util.Set;

/**
 * A remote procedure: its name ({@code service/verb}), the types of request and reply, and the roles that may call
 * it. The types are records or sealed interfaces of records that {@code io.rondo.base.wire} can encode.
 */
public record RpcMethod<Q, A>(String name, Class<Q> request, Class<A> reply, Set<PeerRole> callers) {
    public RpcMethod {
        callers = Set.copyOf(callers);
        if (callers.isEmpty()) {
            throw new IllegalArgumentException("no role may call the method " + name);
        }
    }
}
