package io.vertikv.proof.benchmark;

import io.vertikv.proof.generate.TestCommand;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** What {@link CrowdClients} send. */
enum CrowdRequest {
  SET("SET"), MSET("MSET of 10 random keys"), HOT("a script on two of 8 hot keys");

  private static final int MSET_KEYS = 10;
  private static final int HOT_KEYS = 8;
  private static final int RADIX = 10;
  /** Stands for the twelve digits of a key's number, so that a request is encoded only once. */
  private static final String NUMBER = "#".repeat(12);

  private final String title;

  CrowdRequest(String title) { this.title = title; }

  String title() { return title; }

  String option() { return name().toLowerCase(Locale.ROOT); }

  /** Returns what appends one request to a buffer, for one thread. Loads the script into the cluster. */
  Consumer<ByteBuffer> requestsTo(Contender cluster, int keys) throws IOException {
    String encoded = TestCommand.of(words(cluster)).encoded();
    int[] numberEnds = Pattern.compile(NUMBER).matcher(encoded).results().mapToInt(MatchResult::end).toArray();
    byte[] request = encoded.getBytes(StandardCharsets.ISO_8859_1);
    SplittableRandom random = new SplittableRandom(1);
    return buffer -> {
      for (int end : numberEnds) {
        int number = random.nextInt(this == HOT ? HOT_KEYS : keys);
        for (int at = end - 1; at >= end - NUMBER.length(); at--, number /= RADIX)
          request[at] = (byte) ('0' + number % RADIX);
      }
      buffer.put(request);
    };
  }

  private List<String> words(Contender cluster) throws IOException {
    if (this == HOT) {
      String digest = cluster.loadScript("redis.call('INCR',KEYS[1]) return redis.call('INCR',KEYS[2])");
      return List.of("EVALSHA", digest, "2", "hot:" + NUMBER, "hot:" + NUMBER);
    }
    List<String> words = new ArrayList<>(List.of(name()));
    for (int i = 0; i < (this == MSET ? MSET_KEYS : 1); i++)
      words.addAll(List.of("key:" + NUMBER, BenchmarkLoad.VALUE));
    return words;
  }
}
