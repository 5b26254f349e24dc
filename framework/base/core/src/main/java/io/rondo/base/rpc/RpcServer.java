package io.rondo.base.rpc;

/** A running server. Closing it refuses new calls and frees the port before it returns. */
public interface RpcServer extends AutoCloseable {
    Address address();

    @Override
    void close();
}
