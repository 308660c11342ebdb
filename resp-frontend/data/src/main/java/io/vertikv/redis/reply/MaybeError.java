package io.vertikv.redis.reply;

/**
 * The default method of {@link RespReply}. Java initializes an interface that declares one before each class that implements it, while the
 * constants of {@code RespReply} need those classes. Two threads could then wait for each other.
 */
public sealed interface MaybeError permits RespReply {
  /** Whether this is an error of that kind. */
  default boolean is(ErrorKind kind) {
    return this instanceof RespReply.Failure failure && failure.kind().is(kind);
  }
}
