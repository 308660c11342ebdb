package io.vertikv.search.expression;

import io.vertikv.redis.reply.CommandError;

/** An expression has no value for a row. */
final class ExpressionFailure extends CommandError {
  private static final long serialVersionUID = 1L;

  ExpressionFailure(String text) { super(text); }
}
