package io.vertikv.transfer.compare;

import io.vertikv.redis.datatype.all.DataTypes;
import io.vertikv.redis.rdb.BadPayload;
import io.vertikv.redis.rdb.ModuleForm;
import io.vertikv.redis.rdb.RdbPayload;
import io.vertikv.redis.rdb.RdbValue;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.sketch.HyperLogLog;
import io.vertikv.transfer.compare.CheckStep.Differs;
import io.vertikv.transfer.compare.CheckStep.Read;
import io.vertikv.transfer.compare.ComparedSide.Extra;
import io.vertikv.transfer.copy.ReplyParts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;

/** Compares one key: its type and TTL, then its value in pages. It ends at the first difference. */
record KeyCheck(ComparedSide source, ComparedSide target, byte[] key, long toleranceMillis) {
  /** Where a server does not say what a value takes. */
  private static final int GUESSED_BYTES = 16 << 10;
  /** Of a string, so many are shown before the first that differs. */
  private static final int CONTEXT_BYTES = 32;

  CheckStep first() { return new Read(head(source), head(target), key.length, this::compareHeads); }

  /** For a key of the target. If the source has it too, the scan of the source has compared it. */
  CheckStep firstUnlessAtSource() {
    return new Read(List.of(List.of("EXISTS", key)), List.of(), key.length,
        (found, _) -> ReplyParts.integer(found.getFirst()) == 1 ? CheckStep.SAME : first());
  }

  private List<List<?>> head(ComparedSide side) {
    List<List<?>> commands = new ArrayList<>();
    commands.add(List.of("TYPE", key));
    commands.add(List.of(side.knows(Extra.PEXPIRETIME) ? "PEXPIRETIME" : "PTTL", key));
    if (side.knows(Extra.MEMORY)) commands.add(List.of("MEMORY", "USAGE", key));
    return commands;
  }

  private CheckStep compareHeads(List<RespReply> left, List<RespReply> right) throws IOException {
    String type = ReplyParts.text(left.getFirst());
    String otherType = ReplyParts.text(right.getFirst());
    if (type.equals("none")) return otherType.equals("none") ? CheckStep.SAME : new Differs("only at the target");
    if (otherType.equals("none")) return new Differs("only at the source");
    if (!type.equals(otherType)) return Differs.in("the type", shown(type), shown(otherType));
    long expiry = expiry(source, left.get(1));
    long otherExpiry = expiry(target, right.get(1));
    if (!areClose(expiry, otherExpiry)) return Differs.in("the expiry", time(expiry), time(otherExpiry));
    long bytes = Math.max(valueBytes(left), valueBytes(right));
    return switch (type) {
      case "string" -> string(0, Math.min(bytes, PageSize.BYTES));
      case "list" -> sized("LLEN", bytes, page -> new CollectionCheck(this, page).list(0));
      case "zset" -> sized("ZCARD", bytes, page -> new CollectionCheck(this, page).sortedSet(0));
      case "set" -> sized("SCARD", bytes, page -> new CollectionCheck(this, page).set("0"));
      case "hash" -> Read.both(List.of("HLEN", key), key.length,
          (one, other) -> new HashCheck(this, ReplyParts.integer(one), ReplyParts.integer(other), bytes).first());
      case "stream" -> sized("XLEN", bytes, page -> new StreamCheck(this, page).first());
      default -> ofModule(type, bytes);
    };
  }

  /** Both payloads are held in memory. */
  private CheckStep ofModule(String type, long bytes) {
    ModuleForm form = DataTypes.module(type);
    if (form == null) return new Differs("the type " + shown(type) + " cannot be compared");
    return Read.both(List.of("DUMP", key), bytes, (left, right) -> {
      try {
        return form.areEqual(dumped(left), dumped(right)) ? CheckStep.SAME : new Differs("the values differ");
      } catch (BadPayload bad) {
        return new Differs("the value cannot be compared: " + bad.getMessage());
      }
    });
  }

  private static RdbValue.OfModule dumped(RespReply dump) throws IOException {
    if (!(dump instanceof RespReply.Bulk)
        || !(RdbPayload.decode(ReplyParts.bytes(dump), Integer.MAX_VALUE) instanceof RdbValue.OfModule value))
      throw BadPayload.content("it was replaced meanwhile");
    return value;
  }

  private static String shown(String type) { return ReplyValues.name(type.getBytes(StandardCharsets.UTF_8)); }

  /** Unix milliseconds; negative: none. */
  private static long expiry(ComparedSide side, RespReply reply) throws IOException {
    long millis = ReplyParts.integer(reply);
    return millis < 0 || side.knows(Extra.PEXPIRETIME) ? millis : System.currentTimeMillis() + millis;
  }

  /** Unix milliseconds; negative: none. */
  boolean areClose(long one, long other) {
    return one < 0 || other < 0 ? one == other : Math.abs(one - other) <= toleranceMillis;
  }

  static String time(long unixMillis) { return unixMillis < 0 ? "none" : Instant.ofEpochMilli(unixMillis).toString(); }

  private static long valueBytes(List<RespReply> head) {
    return head.size() > 2 && head.get(2) instanceof RespReply.Int(long bytes) ? bytes : GUESSED_BYTES;
  }

  private CheckStep sized(String command, long bytes, Function<PageSize, CheckStep> elements) {
    return Read.both(List.of(command, key), key.length, (left, right) -> left.equals(right)
        ? elements.apply(new PageSize(ReplyParts.integer(left), bytes))
        : Differs.in("the length", ReplyValues.shown(left), ReplyValues.shown(right)));
  }

  private CheckStep string(long offset, long bytes) {
    return Read.both(List.of("GETRANGE", key, offset, offset + PageSize.BYTES - 1), bytes, (left, right) -> {
      byte[] one = ReplyParts.bytes(left);
      byte[] other = ReplyParts.bytes(right);
      int at = Arrays.mismatch(one, other);
      if (at < 0) return one.length < PageSize.BYTES ? CheckStep.SAME : string(offset + one.length, PageSize.BYTES);
      if (offset == 0 && HyperLogLog.haveSameRegisters(one, other)) return CheckStep.SAME;
      int from = Math.max(0, at - CONTEXT_BYTES);
      return Differs.in(offset + from == 0 ? "the value" : "the value from byte " + (offset + from),
          rest(one, from), rest(other, from));
    });
  }

  private static String rest(byte[] bytes, int from) {
    return ReplyValues.shown(RespReply.bulk(Arrays.copyOfRange(bytes, from, bytes.length)));
  }
}
