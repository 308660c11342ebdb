package io.vertikv.transfer.job;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import java.util.List;
import java.util.stream.Stream;

/**
 * How far a job is, and what it has told its operator.
 *
 * <pre>
 * activity sized | percent + 1 varint | bytes varint | seconds + 1 varint | losses varint | count varint | (warning u8 | text sized)*
 * </pre>
 *
 * @param activity    for people, such as "writing the snapshot"
 * @param percent     of the activity, or {@link #UNKNOWN}
 * @param bytes       that the activity has moved, before compression
 * @param secondsLeft of the activity, or {@link #UNKNOWN}
 * @param losses      how many things were left out
 * @param lines       as the command line would print them; new ones are only appended
 */
public record JobProgress(String activity, int percent, long bytes, long secondsLeft, long losses, List<Line> lines) {
  public static final int UNKNOWN = -1;
  static final JobProgress NONE = new JobProgress("", UNKNOWN, 0, UNKNOWN, 0, List.of());

  private static final int LINE_CHARS_MAX = 1_000;
  /** Of the warnings, and of the other lines. All nodes get the lines with each pulse. */
  private static final int LINES_CHARS_MAX = 6_000;
  private static final Line MORE = new Line(true, "further lines are only in the log of the coordinating node");

  public record Line(boolean warning, String text) {}

  static String shortened(String text) {
    return text.substring(0, Math.min(text.length(), LINE_CHARS_MAX)).replaceAll("\\p{Cc}", " ");
  }

  JobProgress doing(String what, int done, long moved, long left) {
    return new JobProgress(shortened(what), done, moved, left, losses, lines);
  }

  JobProgress doing(String what) { return doing(what, UNKNOWN, 0, UNKNOWN); }

  /** A new coordinator counts from the start, and may not come to all losses of the earlier one. */
  JobProgress withLosses(long count) {
    return new JobProgress(activity, percent, bytes, secondsLeft, Math.max(losses, count), lines);
  }

  /** A line that is there already is left out, because a new coordinator repeats steps. */
  JobProgress withLine(boolean warning, String text) {
    Line line = new Line(warning, shortened(text));
    int chars = lines.stream().filter(each -> each.warning == warning).mapToInt(each -> each.text.length()).sum();
    Line added = chars < LINES_CHARS_MAX || lines.contains(line) ? line : MORE;
    if (lines.contains(added)) return this;
    return withLines(Stream.concat(lines.stream(), Stream.of(added)).toList());
  }

  JobProgress withLastLineOnly() { return withLines(lines.isEmpty() ? lines : List.of(lines.getLast())); }

  private JobProgress withLines(List<Line> all) {
    return new JobProgress(activity, percent, bytes, secondsLeft, losses, all);
  }

  void writeTo(ByteWriter out) {
    out.text(activity).varint(percent + 1L).varint(bytes).varint(secondsLeft + 1).varint(losses).varint(lines.size());
    for (Line line : lines) out.u8(line.warning ? 1 : 0).text(line.text);
  }

  static JobProgress readFrom(ByteReader in) {
    return new JobProgress(in.text(), (int) in.varint() - 1, in.varint(), in.varint() - 1, in.varint(),
        in.list(in.count(), _ -> new Line(in.u8() != 0, in.text())));
  }
}
