package io.vertikv.search.expression;

import io.vertikv.redis.reply.CommandError;

/** An evaluation has reached a limit, so its value is not known. */
public final class ExpressionTooCostly extends CommandError {
  private static final long serialVersionUID = 1L;

  ExpressionTooCostly(String text) { super(text); }
}
