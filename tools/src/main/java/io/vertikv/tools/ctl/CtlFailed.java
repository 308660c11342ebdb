package io.vertikv.tools.ctl;

import io.vertikv.redis.reply.ErrorKind;

/** The command cannot be carried out; the message says why and what to do. */
public final class CtlFailed extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final ErrorKind kind;

  public CtlFailed(String message) { this(message, ErrorKind.OTHER); }

  /** @param kind of the error that a node has answered */
  CtlFailed(String message, ErrorKind kind) {
    super(message, null, false, false);
    this.kind = kind;
  }

  ErrorKind kind() { return kind; }
}
