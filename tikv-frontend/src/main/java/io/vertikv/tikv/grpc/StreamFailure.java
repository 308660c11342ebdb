package io.vertikv.tikv.grpc;

import io.vertx.grpc.common.GrpcStatus;

/** Ends a stream with a status. */
final class StreamFailure extends RuntimeException {
  private static final long serialVersionUID = 1;
  private final GrpcStatus status;

  StreamFailure(GrpcStatus status, String reason) {
    super(reason, null, false, false);
    this.status = status;
  }

  GrpcStatus status() { return status; }
}
