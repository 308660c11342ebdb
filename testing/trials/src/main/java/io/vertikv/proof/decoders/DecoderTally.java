package io.vertikv.proof.decoders;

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
  private static final int FAULTS_MAX = 20;
  private static final int MESSAGE_LENGTH_MAX = 80;
  /** The parts of a message that come from the input. */
  private static final Pattern DETAILS = Pattern.compile("(?s)(['\"`]| near ).*|-?\\d+|[^ -~]");

  /**
   * An input that was not handled.
   *
   * @param kind equal for faults that have the same cause
   */
  record Fault(SampleDamage.Damaged damaged, String kind, String description) {}

  private final Set<String> errors = new HashSet<>();
  private final Map<String, Fault> faults = new LinkedHashMap<>();
  private long accepted;
  private long refused;
  private long failed;
  private double boundShareMax;

  synchronized void accept() { accepted++; }

  synchronized void refuse(Throwable error) {
    refused++;
    String message = String.valueOf(error.getMessage());
    String start = message.substring(0, Math.min(message.length(), MESSAGE_LENGTH_MAX));
    if (errors.size() < ERRORS_MAX) errors.add(DETAILS.matcher(start).replaceAll(""));
  }

  /** Keeps the shortest input of each kind. */
  synchronized void fail(Fault fault) {
    failed++;
    if (faults.size() < FAULTS_MAX || faults.containsKey(fault.kind()))
      faults.merge(fault.kind(), fault, BinaryOperator.minBy(
          Comparator.comparingInt(each -> each.damaged().input().bytes().length)));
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

  synchronized List<Fault> faults() { return List.copyOf(faults.values()); }
}
