package io.vertikv.proof.benchmark;

import java.io.IOException;

/** The commands over several regions that the part production measures. */
enum MeasuredTransaction {
  ENQUEUE("enqueue script"), TWO_KEYS("script on two keys"), MSET("MSET of 10");

  private final String title;

  MeasuredTransaction(String title) { this.title = title; }

  String title() { return title; }

  /** The request for a {@link BenchmarkLoad}. Loads its script into the contender. */
  String requestTo(Contender contender) throws IOException {
    return switch (this) {
      case ENQUEUE -> "EVALSHA " + contender.loadScript("local n=redis.call('INCR',KEYS[1]) "
          + "redis.call('HSET','q:job:'..n,'d',n) return redis.call('LPUSH',KEYS[2],n)") + " 2 q:id q:wait";
      case TWO_KEYS -> "EVALSHA " + contender.loadScript("redis.call('INCR',KEYS[1]) return redis.call('INCR',KEYS[2])")
          + " 2 a:{n} b:{n}";
      case MSET -> "MSET" + " {key} {value}".repeat(10);
    };
  }
}
