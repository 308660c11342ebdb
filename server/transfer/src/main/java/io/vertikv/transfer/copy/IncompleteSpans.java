package io.vertikv.transfer.copy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The times at which a cluster's data was incomplete (see {@link CopyState}), in its own timestamps. A backup of changes copies them
 * into its manifest, so that no restore ends at such a time. They are kept in a checkpoint, the oldest first. All methods block.
 */
public final class IncompleteSpans {
  /** The data was whole at both timestamps, and may have been incomplete between them. */
  public record Span(long fromTs, long untilTs) {
    public boolean contains(long ts) { return fromTs < ts && ts < untilTs; }

    @Override
    public String toString() { return fromTs + "-" + untilTs; }
  }

  private static final String NAME = "incomplete";
  private static final long OPEN = Long.MAX_VALUE;
  /** A checkpoint has at most 1,024 bytes, and a span takes up to 40. */
  private static final int SPANS_MAX = 24;
  /** An administrator can write any text into a checkpoint. */
  private static final Pattern SPAN = Pattern.compile("([0-8]?\\d{1,18})-(" + OPEN + "|[0-8]?\\d{1,18})");

  private IncompleteSpans() {}

  /** Must precede the first change that leaves the data incomplete. Does nothing if a span is open. */
  public static void begin(ClusterLink cluster) throws IOException {
    String stored = stored(cluster);
    List<Span> spans = parse(stored);
    if (!endsOpen(spans)) open(cluster, stored, spans);
  }

  private static void open(ClusterLink cluster, String stored, List<Span> spans) throws IOException {
    spans.add(new Span(cluster.now(), OPEN));
    // The joined span also covers the time between the two, which refuses more restores and never fewer.
    while (spans.size() > SPANS_MAX) {
      Span oldest = spans.removeFirst();
      spans.set(0, new Span(oldest.fromTs, spans.getFirst().untilTs));
    }
    store(cluster, stored, spans);
  }

  /** As {@link #begin}, but an open span then begins one timestamp earlier, so that an {@link #end} that is under way fails. */
  public static void beginOrTakeOver(ClusterLink cluster) throws IOException {
    String stored = stored(cluster);
    List<Span> spans = parse(stored);
    if (!endsOpen(spans)) {
      open(cluster, stored, spans);
      return;
    }
    spans.add(new Span(spans.removeLast().fromTs - 1, OPEN));
    store(cluster, stored, spans);
  }

  public static String stored(ClusterLink cluster) throws IOException { return cluster.checkpoint(NAME); }

  /** Must follow the change that makes the data whole. Does nothing if no span is open. */
  public static void end(ClusterLink cluster) throws IOException {
    end(cluster, stored(cluster));
  }

  /** @throws Refusal CHECKPOINT: a span was open, and the spans have changed since {@link #stored} */
  public static void end(ClusterLink cluster, String stored) throws IOException {
    List<Span> spans = parse(stored);
    if (!endsOpen(spans)) return;
    spans.add(new Span(spans.removeLast().fromTs, cluster.now()));
    store(cluster, stored, spans);
  }

  /** The spans between two timestamps at which the data was whole. */
  public static List<Span> between(ClusterLink cluster, long fromTs, long untilTs) throws IOException {
    return parse(CopyState.checkpoint(cluster, NAME)).stream()
        .filter(span -> span.fromTs < untilTs && span.untilTs > fromTs)
        .map(span -> new Span(Math.max(fromTs, span.fromTs), Math.min(untilTs, span.untilTs))).toList();
  }

  private static boolean endsOpen(List<Span> spans) { return !spans.isEmpty() && spans.getLast().untilTs == OPEN; }

  private static void store(ClusterLink cluster, String stored, List<Span> spans) throws IOException {
    cluster.call("REPLAY", NAME, stored, text(spans));
  }

  public static String text(List<Span> spans) {
    return spans.stream().map(Span::toString).collect(Collectors.joining(" "));
  }

  /** The reverse of {@link #text}. The list may be changed. */
  public static List<Span> parse(String text) {
    return SPAN.matcher(text).results()
        .map(span -> new Span(Long.parseLong(span.group(1)), Long.parseLong(span.group(2))))
        .collect(Collectors.toCollection(ArrayList::new));
  }
}
