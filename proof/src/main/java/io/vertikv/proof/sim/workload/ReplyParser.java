package io.vertikv.proof.sim.workload;

import io.vertikv.proof.run.WireReply;
import io.vertikv.proof.sim.SimViolation;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Cuts replies and pushes out of what has come, as a client does: a reply may come in pieces. */
final class ReplyParser {
  private final StringBuilder pending = new StringBuilder();
  private int at;

  void append(byte[] bytes) { pending.append(new String(bytes, StandardCharsets.ISO_8859_1)); }

  /** Null: the next reply is not there as a whole. */
  WireReply next() {
    at = 0;
    WireReply reply = parse();
    if (reply != null) pending.delete(0, at);
    return reply;
  }

  private WireReply parse() {
    int end = pending.indexOf("\r\n", at);
    if (end < 0) return null;
    char kind = pending.charAt(at);
    String rest = pending.substring(at + 1, end);
    at = end + 2;
    return switch (kind) {
      case '+' -> new WireReply.Text(rest);
      case '-' -> new WireReply.Failure(rest);
      case ':' -> new WireReply.Number(Long.parseLong(rest));
      case '$' -> rest.equals("-1") ? new WireReply.Nil() : bulk(Integer.parseInt(rest));
      case '_' -> new WireReply.Nil();
      case '%' -> items(2 * Integer.parseInt(rest));
      case '*', '>' -> rest.equals("-1") ? new WireReply.Nil() : items(Integer.parseInt(rest));
      default -> throw new SimViolation("a front end sent what is no reply: " + kind + rest);
    };
  }

  private WireReply bulk(int length) {
    int end = at + length;
    if (pending.length() < end + 2) return null;
    SimViolation.check(pending.charAt(end) == '\r', "a reply is longer than it said");
    String text = pending.substring(at, end);
    at = end + 2;
    return new WireReply.Text(text);
  }

  private WireReply items(int count) {
    List<WireReply> items = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      WireReply item = parse();
      if (item == null) return null;
      items.add(item);
    }
    return new WireReply.Items(items);
  }
}
