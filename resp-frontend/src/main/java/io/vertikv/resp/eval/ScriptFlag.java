package io.vertikv.resp.eval;

import java.util.ArrayList;
import java.util.List;

/** What a script or a function says of itself, in the order in which Redis tells it. Their bits are stored with libraries, and known to redis.lua. */
enum ScriptFlag {
  NO_WRITES("no-writes"),
  ALLOW_OOM("allow-oom"),
  ALLOW_STALE("allow-stale"),
  NO_CLUSTER("no-cluster"),
  ALLOW_CROSS_SLOT_KEYS("allow-cross-slot-keys");

  private final String word;

  ScriptFlag(String word) { this.word = word; }

  String word() { return word; }

  boolean isIn(int flags) { return (flags & 1 << ordinal()) != 0; }

  static List<String> words(int flags) {
    List<String> words = new ArrayList<>();
    for (ScriptFlag flag : values()) if (flag.isIn(flags)) words.add(flag.word);
    return words;
  }
}
