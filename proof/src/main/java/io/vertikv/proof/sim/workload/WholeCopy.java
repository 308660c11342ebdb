package io.vertikv.proof.sim.workload;

import io.vertikv.proof.check.online.OnlineWorkload;
import io.vertikv.proof.run.WireReply;
import io.vertikv.proof.sim.kernel.SimViolation;
import io.vertikv.resp.rdb.KeyPart;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;

/**
 * A consumer copies the data of all workloads, as a backup does: a snapshot at some moment, and later the changes since. A
 * {@link PlainServer} applies them up to the timestamp of a second snapshot, and must then hold exactly what that one has.
 */
final class WholeCopy implements OnlineWorkload {
  /** The consumer begins at one of so many turns, so that its snapshot finds data. */
  private static final int TURNS_BEFORE_START = 10;
  private static final Pattern NOT_REPLAYABLE = Pattern.compile(
      "FLUSHALL|FLUSHDB|SWAPDB|FUNCTION|RAW.DELRANGE|" + KeyPart.COMMAND);

  /** A snapshot under a lease. */
  private static final class Scan {
    final String lease;
    final List<WireReply> commands = new ArrayList<>();
    long ts;
    /** Null: it is complete. */
    String cursor = "0";

    Scan(String lease) { this.lease = lease; }

    void add(WireReply page) {
      commands.addAll(items(items(page).getLast()));
      cursor = items(page).getFirst() instanceof WireReply.Text(String next) ? next : null;
    }

    List<String> nextPage() { return List.of("SNAPSHOT", "SCAN", Long.toString(ts), cursor); }
  }

  private final Consumer<String> note;
  private final Queue<String> abandoned = new ArrayDeque<>();
  private final List<WireReply> changes = new ArrayList<>();
  private Scan first;
  private Scan last;
  /** Up to here {@link #changes} is complete. */
  private long changedTs;
  private int leases;
  private int replays;
  private boolean stopped;
  private boolean over;

  WholeCopy(Consumer<String> note) { this.note = note; }

  @Override
  public int clients() { return 1; }

  @Override
  public Question next(int client, int node, RandomGenerator random) {
    if (over) return null;
    if (!abandoned.isEmpty()) return ask(List.of("RETENTION", "DROP", abandoned.element()), _ -> abandoned.remove());
    if (first == null) return stopped || random.nextInt(TURNS_BEFORE_START) == 0 ? create(scan -> first = scan) : null;
    if (first.cursor != null) return scan(first, () -> first = null);
    if (!stopped) return null;
    if (last == null) return create(scan -> last = scan);
    if (last.cursor != null) return scan(last, () -> last = null);
    changedTs = Math.max(changedTs, first.ts);
    if (changedTs < last.ts) return ask(List.of("CHANGES", Long.toString(changedTs)), this::changed);
    compare();
    over = true;
    return null;
  }

  private static Question ask(List<String> command, Consumer<WireReply> answered) {
    return new Question(command, reply -> answered.accept(succeeded(command, reply)), _ -> {});
  }

  private static WireReply succeeded(List<String> command, WireReply reply) {
    SimViolation.check(!(reply instanceof WireReply.Failure), "whole copy: %.300s was answered %s", command, reply);
    return reply;
  }

  private Question create(Consumer<Scan> created) {
    Scan scan = new Scan("whole" + ++leases);
    List<String> command = List.of("RETENTION", "CREATE", scan.lease, "86400", "CHANGES", "SNAPSHOT");
    return new Question(command, reply -> {
      scan.ts = ((WireReply.Number) succeeded(command, reply)).value();
      created.accept(scan);
    }, _ -> abandoned.add(scan.lease));
  }

  /** A flush ends a snapshot. {@code CopyWorkload} checks that nothing else does. */
  private Question scan(Scan scan, Runnable ended) {
    return new Question(scan.nextPage(), reply -> {
      if (reply instanceof WireReply.Failure(String message) && message.startsWith("TOOOLD")) {
        abandoned.add(scan.lease);
        ended.run();
      } else {
        scan.add(succeeded(scan.nextPage(), reply));
      }
    }, _ -> {});
  }

  private void changed(WireReply page) {
    for (WireReply commit : items(items(page).getLast()))
      if (number(items(commit).getFirst()) <= last.ts) changes.addAll(items(items(commit).getLast()));
    changedTs = number(items(page).getFirst());
  }

  private void compare() {
    // The copy is made later than any clock of the run has shown. XCLAIM takes no time from the future.
    try (PlainServer copy = new PlainServer(TimeUnit.DAYS.toMillis(1))) {
      apply(copy, first.commands);
      apply(copy, changes);
      Scan copied = new Scan("copied");
      copied.ts = number(copy.ask(List.of("RETENTION", "CREATE", copied.lease, "86400", "SNAPSHOT")));
      while (copied.cursor != null) copied.add(succeeded(copied.nextPage(), copy.ask(copied.nextPage())));
      SnapshotContent.expectEqual(last.commands, copied.commands, changes);
    }
    note.accept("has compared a whole copy");
  }

  private void apply(PlainServer copy, List<WireReply> commands) {
    List<String> batch = new ArrayList<>();
    for (WireReply command : commands) {
      String database = Long.toString(Math.max(0, number(items(command).getFirst())));
      List<String> words = SnapshotContent.words(command);
      if (NOT_REPLAYABLE.matcher(words.getFirst()).matches()) {
        replay(copy, batch);
        copy.ask(List.of("SELECT", database));
        succeeded(words, copy.ask(words));
      } else {
        Collections.addAll(batch, database, Integer.toString(words.size()));
        batch.addAll(words);
      }
    }
    replay(copy, batch);
  }

  /** REPLAY expires no keys, as a consumer must not. */
  private void replay(PlainServer copy, List<String> batch) {
    if (batch.isEmpty()) return;
    batch.addAll(0, List.of("REPLAY", "whole", replays == 0 ? "" : "" + replays, "" + ++replays));
    WireReply failures = copy.ask(batch);
    SimViolation.check(SameReplies.size(failures) == 0, "whole copy: some changes cannot be applied: %s", failures);
    batch.clear();
  }

  private static List<WireReply> items(WireReply reply) { return ((WireReply.Items) reply).values(); }

  private static long number(WireReply reply) { return ((WireReply.Number) reply).value(); }

  @Override
  public void stop() { stopped = true; }

  @Override
  public boolean isOver() { return over; }

  @Override
  public String summary() { return "whole copy: %,d leases, %,d changes".formatted(leases, changes.size()); }
}
