package io.vertikv.search.document;

import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.Slice;
import io.vertikv.search.expression.PropertyNumbers;

/**
 * A field's value as a query loads it: a text, a number, or JSON's null if it is neither.
 *
 * @param text   null unless it is a text. An array or object of JSON is its text.
 * @param number null unless it is a number. JSON's true and false are 1 and 0.
 * @param all    from dialect 3 on, the JSON array of all matches of the path, which a reply shows instead; else null
 */
public record LoadedValue(Slice text, Double number, Slice all) {
  public static LoadedValue of(Slice text) { return new LoadedValue(text, null, null); }

  public static LoadedValue of(double number) { return new LoadedValue(null, number, null); }

  public RespReply reply() {
    Slice shown = all != null ? all : text;
    if (shown != null) return new RespReply.Bulk(shown.array(), shown.offset(), shown.length());
    return number == null ? RespReply.NIL : RespReply.bulk(PropertyNumbers.of(number));
  }
}
