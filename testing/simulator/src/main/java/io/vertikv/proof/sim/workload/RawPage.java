package io.vertikv.proof.sim.workload;

import io.vertikv.proof.generate.TestCommand;
import io.vertikv.proof.wire.WireReply;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The reply to a command on a range of raw keys that has ended before the range, as it does at the end of a region.
 *
 * @param next the key from which the client goes on
 */
record RawPage(TestCommand command, WireReply reply, String next) {
  private static final Pattern ON_RANGES = Pattern.compile("RAW.(SCAN|AGGREGATE|CHECKSUM|DELRANGE)");
  private static final int FROM = 1;
  private static final int TO = 2;

  /** Null for another command, for an error, and for the last page. */
  static RawPage of(TestCommand command, WireReply reply) {
    if (!ON_RANGES.matcher(command.word(0)).matches()) return null;
    WireReply first = reply instanceof WireReply.Items(List<WireReply> items) ? items.getFirst() : reply;
    return first instanceof WireReply.Text(String next) ? new RawPage(command, reply, next) : null;
  }

  /** Whether the next key lies within the range, and the rest is smaller than the range. */
  boolean advances() {
    String to = command.words().get(TO);
    return next.compareTo(command.words().get(FROM)) > 0 && (to.isEmpty() || next.compareTo(to) < 0);
  }

  /** The command for the part of the range that the page covers. */
  TestCommand covered() {
    return withNextAs(isBackwards() ? FROM : TO);
  }

  /** The command for the rest of the range. */
  TestCommand rest() { return withNextAs(isBackwards() ? TO : FROM); }

  /** The reply that {@link #covered} must get. */
  WireReply asLastPage() {
    if (!(reply instanceof WireReply.Items(List<WireReply> items))) return new WireReply.Nil();
    List<WireReply> last = new ArrayList<>(items);
    last.set(0, new WireReply.Nil());
    return new WireReply.Items(last);
  }

  private boolean isBackwards() { return command.word(0).equals("RAW.SCAN") && command.has("REV"); }

  private TestCommand withNextAs(int bound) {
    List<String> words = new ArrayList<>(command.words());
    words.set(bound, next);
    return TestCommand.of(words);
  }
}
