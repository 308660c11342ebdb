package io.vertikv.proof.search;

import io.vertikv.proof.run.Poll;
import io.vertikv.proof.run.RespWire;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.proof.wire.WireReply;
import io.vertikv.proof.workload.RequestOutcome;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** Arguments and RESP2 replies of the commands that search. */
public final class SearchWire {
  /** The error of a query that has reached {@code limits.search-time}. */
  private static final String TIMED_OUT = "Timeout limit was reached";
  private static final Duration INDEXING_MAX = Duration.ofMinutes(10);
  private static final int POLL_MILLIS = 20;

  private SearchWire() {}

  /** A command's words, from a text without quotes and from further arguments that may contain spaces. */
  public static List<String> command(String words, String... further) {
    return Stream.concat(Stream.of(words.split(" ")), Stream.of(further)).toList();
  }

  /** A vector as FLOAT32 and FP32 take it, with one byte in each character. */
  public static String blob(float[] vector) {
    ByteBuffer bytes = ByteBuffer.allocate(Float.BYTES * vector.length).order(ByteOrder.LITTLE_ENDIAN);
    bytes.asFloatBuffer().put(vector);
    return new String(bytes.array(), StandardCharsets.ISO_8859_1);
  }

  /** Components from -1 to 1, which depend only on the seed. */
  public static float[] randomVector(long seed, int dimensions) {
    SplittableRandom random = new SplittableRandom(seed);
    float[] vector = new float[dimensions];
    for (int i = 0; i < dimensions; i++) vector[i] = 2 * random.nextFloat() - 1;
    return vector;
  }

  /** Whether the reply is an error that promises that nothing was done, and that a later attempt may succeed. */
  public static boolean isRefusal(WireReply reply) {
    return reply instanceof WireReply.Failure(String message)
        && (message.equals(TIMED_OUT) || RequestOutcome.ofError(message) instanceof RequestOutcome.Refused);
  }

  /** @throws TrialFailed the reply is an error */
  public static WireReply ask(RespWire wire, List<String> command) throws IOException {
    return expectSuccess(command, wire.ask(command.toArray(String[]::new)));
  }

  /** As {@link #ask}, but repeats a refused command for some minutes. */
  public static WireReply askPatiently(RespWire wire, List<String> command) throws IOException, InterruptedException {
    WireReply[] last = new WireReply[1];
    Poll.until(INDEXING_MAX, POLL_MILLIS, () -> {
      last[0] = wire.ask(command.toArray(String[]::new));
      return !isRefusal(last[0]);
    });
    return expectSuccess(command, last[0]);
  }

  static WireReply expectSuccess(List<String> command, WireReply reply) {
    if (reply instanceof WireReply.Failure(String message)) throw new TrialFailed(command.getFirst() + ": " + message);
    return reply;
  }

  /** Returns when a query sees all writes so far. @throws TrialFailed the index then has another number of documents */
  public static void awaitDocuments(RespWire wire, String index, long expected)
      throws IOException, InterruptedException {
    long found = total(askPatiently(wire, command("FT.SEARCH " + index + " * LIMIT 0 0")));
    if (found != expected) throw new TrialFailed("index " + index + " has " + found + " documents, not " + expected);
  }

  /** The number of matches that FT.SEARCH reports. */
  public static long total(WireReply reply) {
    return WireReply.number(WireReply.items(reply).getFirst());
  }

  /** The keys of FT.SEARCH with NOCONTENT, or the elements of VSIM. */
  public static List<String> names(WireReply reply) {
    return WireReply.items(reply).stream().filter(WireReply.Text.class::isInstance).map(WireReply::text).toList();
  }

  /** The number after the last colon of a key. */
  public static int numberOf(String key) {
    return Integer.parseInt(key.substring(key.lastIndexOf(':') + 1));
  }

  /** The value of a name in a list of names and values. @throws IllegalStateException the list lacks the name */
  public static WireReply field(WireReply pairs, String name) {
    List<WireReply> items = WireReply.items(pairs);
    for (int i = 0; i + 1 < items.size(); i += 2)
      if (items.get(i).equals(new WireReply.Text(name))) return items.get(i + 1);
    throw new IllegalStateException("no %s in %.300s".formatted(name, pairs));
  }
}
