package io.vertikv.proof.decoders;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.regex.Pattern;

/** What a decoder has made of its inputs. Thread-safe, because a judge may leave a thread behind. */
final class DecoderTally {
  private static final int ERRORS_MAX = 10_000;
  static final int KINDS_MAX = 8;
  private static final int MESSAGE_LENGTH_MAX = 80;
  /** The parts of a message that come from the input. */
  private static final Pattern DETAILS = Pattern.compile("(?s)(['\"`]| near ).*|-?\\d+|[^ -~]");

  /**
   * An input that was not handled.
   *
   * @param kind equal for faults that probably have the same cause
   * @param boundShare what the input has allocated, as a share of its bound; 0 if the fault is not one of memory
   */
  record Fault(SampleDamage.Damaged damaged, String kind, String description, double boundShare) {
    Fault(SampleDamage.Damaged damaged, String kind, String description) { this(damaged, kind, description, 0); }
  }

  private final Set<String> errors = new HashSet<>();
  private final Map<String, Fault> faults = new LinkedHashMap<>();
  /** Null while no input has exceeded its bound. */
  private Fault worst;
  /** Null unless there are too many kinds. The last is kept, because it may be the one that has ended the run. */
  private Fault lastOfOtherKinds;
  private long accepted;
  private long refused;
  private long failed;
  private double boundShareMax;

  synchronized void accept() { accepted++; }

  synchronized void refuse(Throwable error) {
    refused++;
    if (errors.size() < ERRORS_MAX) errors.add(withoutDetails(error));
  }

  /** The start of the message, without numbers and quotations. */
  static String withoutDetails(Throwable error) {
    String message = String.valueOf(error.getMessage());
    return DETAILS.matcher(message.substring(0, Math.min(message.length(), MESSAGE_LENGTH_MAX))).replaceAll("");
  }

  /** Keeps the shortest input of each kind, and the one that is furthest beyond its bound. */
  synchronized void fail(Fault fault) {
    failed++;
    if (fault.boundShare() > (worst == null ? 0 : worst.boundShare())) worst = fault;
    if (faults.size() < KINDS_MAX || faults.containsKey(fault.kind()))
      faults.merge(fault.kind(), fault, BinaryOperator.minBy(
          Comparator.comparingInt(each -> each.damaged().input().bytes().length)));
    else lastOfOtherKinds = fault;
  }

  synchronized void allocated(double shareOfBound) { boundShareMax = Math.max(boundShareMax, shareOfBound); }

  synchronized long accepted() { return accepted; }

  synchronized long refused() { return refused; }

  synchronized long failed() { return failed; }

  /** Counts messages as one if they differ only in numbers and quotations. */
  synchronized int distinctErrors() {
    return errors.size();
  }

  /** The most that one input has allocated, as a share of its bound. */
  synchronized double boundShareMax() {
    return boundShareMax;
  }

  synchronized List<Fault> faults() {
    List<Fault> shown = new ArrayList<>(faults.values());
    if (lastOfOtherKinds != null) shown.add(lastOfOtherKinds);
    if (worst != null && !shown.contains(worst)) shown.add(worst);
    return shown;
  }
}
