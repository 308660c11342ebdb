package io.vertikv.resp.session.stats;

import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.HdrHistogram.Histogram;

/**
 * One loop's counters: plain fields that only its loop writes. Readers on other threads see values that may lag, which is
 * all that INFO needs; nothing is decided by them.
 */
public final class LoopStatistics {
  /** With so many codes, the further ones that scripts make up count as ERR. Redis has the same limit. */
  private static final int ERROR_CODES_MAX = 128;
  /** A longer first word is no code, as in Redis. */
  private static final int CODE_CHARS_MAX = 30;
  private static final String GENERAL_CODE = "ERR";
  /** What Redis' latency tracking covers: a nanosecond to a second, two digits. */
  private static final long TRACKED_NANOS_MAX = 1_000_000_000L;

  final long[] calls;
  final long[] nanos;
  public final long[] rejected;
  public final long[] failed;
  /** By route; made when a command first runs on this loop, so that an idle node carries none. Only for the loop. */
  private final AtomicReferenceArray<Histogram> latencies;
  public long commands;
  public long connections;
  long inputBytes;
  long outputBytes;
  long reads;
  long writes;
  long hits;
  long misses;
  long expiredKeys;
  /** Commands that have changed data; never reset. */
  public long changes;
  long errors;
  public long protocolErrors;
  public long outputLimitCloses;
  /** As they were at the end of the last second, and what that second had. */
  private long commandsBefore;
  private long inputBytesBefore;
  private long outputBytesBefore;
  public long commandsPerSecond;
  long inputBytesPerSecond;
  long outputBytesPerSecond;
  /** Replaced when a code is new, so that readers never see a map that changes. */
  private volatile Map<String, long[]> errorCodes = Map.of();

  public LoopStatistics(int routes) {
    calls = new long[routes];
    nanos = new long[routes];
    rejected = new long[routes];
    failed = new long[routes];
    latencies = new AtomicReferenceArray<>(routes);
  }

  /** A command ran for so long. */
  public void ran(int route, long nanos) {
    calls[route]++;
    this.nanos[route] += nanos;
    histogram(route).recordValue(Math.clamp(nanos, 1, TRACKED_NANOS_MAX));
  }

  /** A script has called a command so many times, for so long in all. The histogram gets the mean for each call. */
  void ran(int route, long times, long nanos) {
    calls[route] += times;
    this.nanos[route] += nanos;
    histogram(route).recordValueWithCount(Math.clamp(nanos / times, 1, TRACKED_NANOS_MAX), times);
  }

  private Histogram histogram(int route) {
    Histogram latency = latencies.getPlain(route);
    if (latency == null) {
      latency = new Histogram(TRACKED_NANOS_MAX, 2);
      latencies.set(route, latency);
    }
    return latency;
  }

  /** A socket was read. */
  public void read(int bytes) {
    reads++;
    inputBytes += bytes;
  }

  /** A socket was written. */
  public void written(int bytes) {
    writes++;
    outputBytes += bytes;
  }

  /** What a command came upon in the data. */
  public void looked(int hits, int misses, int expiredKeys) {
    this.hits += hits;
    this.misses += misses;
    this.expiredKeys += expiredKeys;
  }

  /** Null: never ran here. */
  Histogram latency(int route) { return latencies.get(route); }

  /** Called once a second on the loop. */
  public void secondPassed() {
    commandsPerSecond = commands - commandsBefore;
    inputBytesPerSecond = inputBytes - inputBytesBefore;
    outputBytesPerSecond = outputBytes - outputBytesBefore;
    commandsBefore = commands;
    inputBytesBefore = inputBytes;
    outputBytesBefore = outputBytes;
  }

  /** Counts an error reply by its code, the text's first word. */
  public void error(String text) {
    count(code(text), 1);
  }

  /** The same for a command that has run, which may have waited for the build of an index. */
  public void error(RespReply.Failure failure) {
    count(failure.kind() == ErrorKind.INDEX_BUILDING ? Statistics.BUILD_CODE : code(failure.text()), 1);
  }

  /** The same for a script, which can make up any number of codes. They must not crowd out those of the server. */
  public void scriptError(String text) {
    scriptErrors(code(text), 1);
  }

  void scriptErrors(String code, long times) { count(amongFew(code, errorCodes), times); }

  /** The code under which an error of a script is counted beside these. */
  static String amongFew(String code, Map<String, ?> counted) {
    return counted.size() < ERROR_CODES_MAX || counted.containsKey(code) ? code : GENERAL_CODE;
  }

  /** It becomes a name in INFO and a label of a metric. */
  static String code(String text) {
    int space = text.indexOf(' ');
    if (space < 1 || space > CODE_CHARS_MAX) return GENERAL_CODE;
    char[] code = text.substring(0, space).toCharArray();
    for (int i = 0; i < code.length; i++)
      if (code[i] < '!' || code[i] > '~' || code[i] == ':' || code[i] == '#') code[i] = '_';
    return new String(code);
  }

  private void count(String code, long times) {
    errors += times;
    long[] counter = errorCodes.get(code);
    if (counter == null) {
      Map<String, long[]> more = new HashMap<>(errorCodes);
      counter = new long[1];
      more.put(code, counter);
      errorCodes = more;
    }
    counter[0] += times;
  }

  Map<String, long[]> errorCodes() { return errorCodes; }

  public void reset() {
    java.util.Arrays.fill(calls, 0);
    java.util.Arrays.fill(nanos, 0);
    java.util.Arrays.fill(rejected, 0);
    java.util.Arrays.fill(failed, 0);
    commands = connections = inputBytes = outputBytes = reads = writes = errors = protocolErrors = outputLimitCloses = 0;
    commandsBefore = inputBytesBefore = outputBytesBefore = 0;
    commandsPerSecond = inputBytesPerSecond = outputBytesPerSecond = 0;
    hits = misses = expiredKeys = 0;
    errorCodes = Map.of();
    for (int i = 0; i < latencies.length(); i++) latencies.set(i, null);
  }
}
