package io.vertikv.proof.copy;

import io.vertikv.resp.reply.RespReply;
import io.vertikv.resp.type.WriteCommand;
import io.vertikv.server.copy.ClusterLink;
import io.vertikv.server.copy.ReplyParts;
import io.vertikv.server.copy.RespLink;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/** Compares two servers that nobody writes to, key by key, by ordinary commands: type, value, time to die, and of streams their groups. */
public final class KeyComparison {
  private static final int DATABASES = 16;
  private static final int PAGE = 500;
  private static final int SHOWN_MAX = 5;
  private static final int SHOWN_CHARS = 200;
  /** They depend on the clock or on the layout; and a Redis counts what a group has read in a way of its own. */
  private static final Set<String> OWN = Set.of("radix-tree-keys", "radix-tree-nodes", "seen-time", "active-time",
      "lag", "entries-read",
      "recorded-first-entry-id", "idmp-duration", "idmp-maxsize", "pids-tracked", "iids-tracked", "iids-added",
      "iids-duplicates");

  /** @param differences the first few */
  public record Result(long keys, List<String> differences) {}

  private KeyComparison() {}

  public static Result of(RespLink.Opener first, RespLink.Opener second) throws IOException {
    List<String> differences = new ArrayList<>();
    long keys = 0;
    try (ClusterLink one = new ClusterLink(first); ClusterLink other = new ClusterLink(second)) {
      for (int db = 0; db < DATABASES && one.hasDatabase(db); db++) {
        keys += compare(db, one, other, differences);
        // Each key of the one is at the other; so only if that has more, it has others.
        if (!one.call(WriteCommand.of(db, "DBSIZE")).equals(other.call(WriteCommand.of(db, "DBSIZE"))))
          compare(db, other, one, differences);
      }
    }
    return new Result(keys, differences);
  }

  private static long compare(int db, ClusterLink one, ClusterLink other, List<String> differences) throws IOException {
    long count = 0;
    String cursor = "0";
    do {
      List<RespReply> page = ReplyParts.items(one.call(WriteCommand.of(db, "SCAN", cursor, "COUNT", PAGE)));
      List<byte[]> keys = new ArrayList<>();
      for (RespReply key : ReplyParts.items(page.getLast())) keys.add(ReplyParts.bytes(key));
      List<RespReply> types = one.pipeline(keys.stream().map(key -> WriteCommand.of(db, "TYPE", key)).toList());
      List<WriteCommand> reads = new ArrayList<>();
      for (int i = 0; i < keys.size(); i++)
        Collections.addAll(reads, WriteCommand.of(db, read(ReplyParts.text(types.get(i)), keys.get(i))),
            WriteCommand.of(db, "PEXPIRETIME", keys.get(i)));
      List<RespReply> left = one.pipeline(reads);
      List<RespReply> right = other.pipeline(reads);
      for (int i = 0; i < reads.size() && differences.size() < SHOWN_MAX; i++)
        note(reads.get(i), left.get(i), right.get(i), differences);
      count += keys.size();
      cursor = ReplyParts.text(page.getFirst());
    } while (!cursor.equals("0"));
    return count;
  }

  private static List<?> read(String type, byte[] key) {
    return switch (type) {
      case "list" -> List.of("LRANGE", key, 0, -1);
      case "set" -> List.of("SMEMBERS", key);
      case "hash" -> List.of("HGETALL", key);
      case "zset" -> List.of("ZRANGE", key, 0, -1, "WITHSCORES");
      case "stream" -> List.of("XINFO", "STREAM", key, "FULL", "COUNT", 0);
      default -> List.of("GET", key);
    };
  }

  private static void note(WriteCommand read, RespReply left, RespReply right, List<String> differences) {
    String one = text(read.name(), left);
    String other = text(read.name(), right);
    if (one.equals(other)) return;
    int from = Math.max(0, Arrays.mismatch(one.toCharArray(), other.toCharArray()) - SHOWN_CHARS / 2);
    differences.add("%s %s in database %d: %s against %s".formatted(read.name(),
        read.text(read.name().equals("XINFO") ? 2 : 1), read.db(),
        one.substring(from, Math.min(one.length(), from + SHOWN_CHARS)),
        other.substring(from, Math.min(other.length(), from + SHOWN_CHARS))));
  }

  private static String text(String command, RespReply reply) {
    if (reply instanceof RespReply.Bulk bulk) return new String(bulk.array(), StandardCharsets.ISO_8859_1);
    if (!(reply instanceof RespReply.Array(List<RespReply> items))) return reply.toString();
    List<String> texts = new ArrayList<>();
    for (int i = 0; i < items.size(); i++) {
      String item = text(command, items.get(i));
      if (command.equals("XINFO") && OWN.contains(item)) i++;
      else if (command.equals("HGETALL")) texts.add(item + "=" + text(command, items.get(++i)));
      else
        if (command.equals("ZRANGE") && i % 2 == 1) texts.add("" + Double.parseDouble(item.replace("inf", "Infinity")));
        else texts.add(item);
    }
    if (command.equals("HGETALL") || command.equals("SMEMBERS")) Collections.sort(texts);
    return texts.toString();
  }
}
