package io.vertikv.tools.compare;

import io.vertikv.resp.reply.RespReply;
import io.vertikv.resp.type.Numbers;
import io.vertikv.server.copy.ReplyParts;
import io.vertikv.tools.compare.Keyspace.Extra;
import io.vertikv.tools.compare.Step.Differs;
import io.vertikv.tools.compare.Step.Read;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Compares two lists, sorted sets, sets or hashes of equal length, page by page. Sets and hashes have no shared order, so the source is scanned and its
 * elements are looked up at the target.
 */
record CollectionCheck(KeyCheck of, PageSize page) {
  private static final long NO_TTL = -1;

  Step list(long from) {
    int count = page.count();
    return Read.both(List.of("LRANGE", of.key(), from, from + count - 1), page.bytes(), (left, right) -> {
      List<RespReply> one = ReplyParts.items(left);
      List<RespReply> other = ReplyParts.items(right);
      int at = Replies.mismatch(one, other);
      if (at >= 0) return Differs.in("element " + (from + at), Replies.shown(one, at), Replies.shown(other, at));
      page.learnFrom(left);
      return one.size() < count ? Step.SAME : list(from + count);
    });
  }

  Step sortedSet(long from) {
    int count = page.count();
    return Read.both(List.of("ZRANGE", of.key(), from, from + count - 1, "WITHSCORES"), page.bytes(), (left, right) -> {
      List<RespReply> one = ReplyParts.items(left);
      List<RespReply> other = ReplyParts.items(right);
      for (int i = 0; i < Math.max(one.size(), other.size()); i += 2) {
        if (i >= Math.min(one.size(), other.size()) || !Replies.areEqual(one.get(i), other.get(i)))
          return Differs.in("the member of rank " + (from + i / 2), Replies.shown(one, i), Replies.shown(other, i));
        // Versions of Redis print the same score differently.
        if (score(one.get(i + 1)) != score(other.get(i + 1)))
          return Differs.in("the score of " + Replies.name(ReplyParts.bytes(one.get(i))), Replies.shown(one, i + 1),
              Replies.shown(other, i + 1));
      }
      page.learnFrom(left);
      return one.size() < 2 * count ? Step.SAME : sortedSet(from + count);
    });
  }

  private static double score(RespReply reply) throws IOException {
    byte[] text = ReplyParts.bytes(reply);
    return Numbers.toDouble(text, 0, text.length);
  }

  /** What follows a page of a scan. */
  @FunctionalInterface
  private interface LookUp {
    Step of(List<RespReply> items, long bytes, Step rest) throws IOException;
  }

  private Step scan(String command, String cursor, LookUp lookUp) {
    return new Read(List.of(List.of(command, of.key(), cursor, "COUNT", page.count())), List.of(), page.bytes(),
        (replies, _) -> {
          List<RespReply> scanned = ReplyParts.items(replies.getFirst());
          String next = ReplyParts.text(scanned.getFirst());
          List<RespReply> items = ReplyParts.items(scanned.getLast());
          page.learnFrom(scanned.getLast());
          Step rest = next.equals("0") ? Step.SAME : scan(command, next, lookUp);
          return items.isEmpty() ? rest : lookUp.of(items, Replies.bytes(scanned.getLast()), rest);
        });
  }

  Step set(String cursor) { return scan("SSCAN", cursor, this::members); }

  private Step members(List<RespReply> items, long bytes, Step rest) throws IOException {
    List<byte[]> members = Replies.strings(RespReply.array(items));
    List<List<?>> questions = of.target().knows(Extra.SMISMEMBER)
        ? List.of(List.of("SMISMEMBER", of.key(), members))
        : members.stream().<List<?>>map(member -> List.of("SISMEMBER", of.key(), member)).toList();
    return new Read(List.of(), questions, bytes, (_, replies) -> {
      List<RespReply> found = replies.getFirst() instanceof RespReply.Array(List<RespReply> all) ? all : replies;
      int at = found.indexOf(RespReply.integer(0));
      return at < 0 ? rest : new Differs("the member " + Replies.name(members.get(at)) + " is only at the source");
    });
  }

  Step hash(String cursor) { return scan("HSCAN", cursor, this::fields); }

  private Step fields(List<RespReply> pairs, long bytes, Step rest) throws IOException {
    List<byte[]> names = new ArrayList<>();
    for (int i = 0; i < pairs.size(); i += 2) names.add(ReplyParts.bytes(pairs.get(i)));
    List<RespReply> values = IntStream.range(0, names.size()).mapToObj(i -> pairs.get(2 * i + 1)).toList();
    List<List<?>> atTarget = new ArrayList<>(expiries(of.target(), names));
    atTarget.add(List.of("HMGET", of.key(), names));
    return new Read(expiries(of.source(), names), atTarget, bytes, (left, right) -> {
      List<RespReply> others = ReplyParts.items(right.getLast());
      int at = Replies.mismatch(values, others);
      if (at >= 0)
        return Differs.in("the field " + Replies.name(names.get(at)), Replies.shown(values, at),
            Replies.shown(others, at));
      for (int i = 0; i < names.size(); i++) {
        long one = expiry(of.source(), left, i);
        long other = expiry(of.target(), right, i);
        if (!of.areClose(one, other))
          return Differs.in("the expiry of the field " + Replies.name(names.get(i)), KeyCheck.time(one),
              KeyCheck.time(other));
      }
      return rest;
    });
  }

  private List<List<?>> expiries(Keyspace side, List<byte[]> names) {
    return side.knows(Extra.HPEXPIRETIME)
        ? List.of(List.of("HPEXPIRETIME", of.key(), "FIELDS", names.size(), names))
        : List.of();
  }

  private static long expiry(Keyspace side, List<RespReply> replies, int field) throws IOException {
    if (!side.knows(Extra.HPEXPIRETIME)) return NO_TTL;
    return ReplyParts.integer(ReplyParts.items(replies.getFirst()).get(field));
  }
}
