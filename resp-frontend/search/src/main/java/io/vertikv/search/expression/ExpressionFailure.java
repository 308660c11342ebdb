package io.vertikv.search.expression;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.Errors;
import io.vertikv.redis.reply.CommandError;
import java.util.Arrays;

/** An expression has no value for a row. */
final class ExpressionFailure extends CommandError {
  private static final long serialVersionUID = 1L;
  private static final int SHOWN_BYTES_MAX = 128;

  ExpressionFailure(String text) { super(text); }

  /** A client's text as part of an error line. */
  static String shown(byte[] text) {
    return Errors.shown(Args.of(0, Arrays.copyOf(text, Math.min(text.length, SHOWN_BYTES_MAX))), 0, SHOWN_BYTES_MAX);
  }
}
