/**
 * RPC between processes. Read {@link io.rondo.base.rpc.RpcMethod} and {@link io.rondo.base.rpc.RpcNetwork} first.
 * Only the package {@code grpc} may use gRPC.
 */
package io.rondo.base.rpc;
