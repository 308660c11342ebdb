package io.vertikv.search.expression;

import io.vertikv.redis.reply.CommandError;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Function;

/** A parsed expression. Immutable, so many threads may evaluate it at once. */
public final class SearchExpression {
  public static final int SOURCE_BYTES_MAX = 64 << 10;
  /** Of parentheses, calls and operators in one another. A chain such as {@code a || b || c} counts once. */
  public static final int DEPTH_MAX = 128;
  /** Of all strings that one evaluation makes. */
  public static final int MADE_BYTES_MAX = 16 << 20;
  /** An upper bound of the parsed form's heap, for each byte of the source. */
  public static final int HEAP_BYTES_PER_BYTE = 64;

  /** The property that the function matched_terms reads, which is a list. No expression can name it, since it is empty. */
  public static final String MATCHED_TERMS = "";

  /** The row for which an expression is evaluated. */
  @FunctionalInterface
  public interface Inputs {
    /** @param number the place in {@link #properties}. @return null: the row lacks it */
    RowValue property(int number);

    /** Called before a string of this size is made. May throw a {@link CommandError}. */
    default void keep(long bytes) {}

    /** Called with a step for about a microsecond of work. May throw a {@link CommandError}. */
    default void spend(long steps) {}
  }

  private final ExpressionNode root;
  private final List<String> properties;

  SearchExpression(ExpressionNode root, List<String> properties) {
    this.root = root;
    this.properties = properties;
  }

  /** @throws CommandError it is no expression, or exceeds a limit */
  public static SearchExpression parse(String source) {
    return parse(source.getBytes(StandardCharsets.UTF_8));
  }

  /** @throws CommandError it is no expression, or exceeds a limit */
  public static SearchExpression parse(byte[] source) {
    if (source.length > SOURCE_BYTES_MAX)
      throw new CommandError("ERR an expression may have at most " + SOURCE_BYTES_MAX + " bytes");
    return new ExpressionReader(source).read();
  }

  /** The names that it reads, without the {@code @}, each once. */
  public List<String> properties() {
    return properties;
  }

  /** @throws CommandError the row lacks a property, or a value has the wrong type */
  public RowValue evaluate(Inputs inputs) {
    return root.evaluate(new ExpressionRun(inputs));
  }

  /**
   * For the FILTER of FT.CREATE, where an expression that fails leaves the key out of the index.
   *
   * @param values by name; null: the key has no such field. Its exceptions pass.
   * @throws ExpressionTooCostly it has reached a limit
   */
  public boolean accepts(Function<String, RowValue> values) {
    try {
      return evaluate(new FilterInputs(properties, values)).isTrue();
    } catch (ExpressionFailure _) {
      return false;
    }
  }
}
