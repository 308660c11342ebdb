package io.vertikv.redis.series;

import io.vertikv.redis.type.Slice;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import java.util.ArrayList;
import java.util.List;

/**
 * The rules of a source, or the source of a destination. Partners are in the same database, and a rule holds only while each names the other. So a
 * command that deletes or replaces one key need not find the other: the stale half is ignored, and dropped by the next write that follows it.
 *
 * <pre>
 * has a source u8 | source sized, if so | count varint | {@link Rule}*
 * </pre>
 */
final class RuleLinks {
  /** Each append rewrites all rules. */
  static final int RULES_MAX = 256;

  /** Null: there is none. */
  Slice source;
  final List<Rule> rules = new ArrayList<>(0);

  boolean isEmpty() { return source == null && rules.isEmpty(); }

  /** Null: there is none. */
  Rule ruleTo(Slice destination) {
    for (Rule rule : rules) if (rule.destination.equals(destination)) return rule;
    return null;
  }

  void writeTo(ByteWriter out) {
    out.u8(source == null ? 0 : 1);
    if (source != null) out.sized(source.toByteArray());
    out.varint(rules.size());
    for (Rule rule : rules) rule.writeTo(out);
  }

  static RuleLinks readFrom(ByteReader in) {
    RuleLinks links = new RuleLinks();
    if (in.u8() != 0) links.source = Slice.of(in.sized());
    int count = in.count();
    if (count > RULES_MAX) throw new MalformedBytes(count + " compaction rules");
    for (int i = 0; i < count; i++) links.rules.add(Rule.readFrom(in));
    return links;
  }

  byte[] encode() {
    ByteWriter out = new ByteWriter();
    writeTo(out);
    return out.finish();
  }

  static RuleLinks decode(byte[] bytes) {
    ByteReader in = new ByteReader(bytes);
    RuleLinks links = readFrom(in);
    in.expectEnd();
    return links;
  }
}
