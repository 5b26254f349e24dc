/** RPC with gRPC. Read {@link io.rondo.base.rpc.grpc.GrpcNetwork} first. No other package may use gRPC. */
package io.rondo.base.rpc.grpc;
