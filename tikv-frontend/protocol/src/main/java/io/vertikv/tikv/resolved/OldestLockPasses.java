package io.vertikv.tikv.resolved;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.loop.Loop;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * One loop's part in surveys. A pass goes through the loop's leaders, and reads the locks of those whose log has grown since their last
 * read. Only one pass runs at a time, and the next one answers all queries that have arrived meanwhile. For that loop.
 */
public final class OldestLockPasses {
  /** Reads run on the workers of clients' scans, and must not fill their queue. */
  static final int READS_MAX = 16;
  /** Each node has one query under way, so more than this are queries that their senders have given up. */
  static final int WAITING_MAX = 1024;
  /** The leaders that one task visits. */
  private static final int SLICE_LEADERS = 512;

  private record Asked(OldestLockQuery query, Consumer<OldestLockReport> then) {}

  /** What a region had when its log was committed up to the index. */
  private record Remembered(long index, OldestLockRead.Finding finding) {}

  private final Loop loop;
  private final Supplier<List<SurveyedLeader>> leaders;
  /** By region. */
  private final Map<Long, Remembered> remembered = new HashMap<>();
  private List<Asked> waiting = new ArrayList<>();
  private boolean passing;

  /** @param leaders gives those that serve on the loop */
  public OldestLockPasses(Loop loop, Supplier<List<SurveyedLeader>> leaders) {
    this.loop = loop;
    this.leaders = leaders;
  }

  Loop loop() { return loop; }

  void report(OldestLockQuery query, Consumer<OldestLockReport> then) {
    if (waiting.size() == WAITING_MAX) {
      then.accept(new OldestLockReport(query));
      return;
    }
    waiting.add(new Asked(query, then));
    beginPass();
  }

  private void beginPass() {
    if (passing || waiting.isEmpty()) return;
    passing = true;
    List<SurveyedLeader> serving = leaders.get();
    remembered.keySet().retainAll(serving.stream().map(SurveyedLeader::region).collect(Collectors.toSet()));
    Pass pass = new Pass(waiting, serving.iterator());
    waiting = new ArrayList<>();
    pass.proceed();
  }

  private final class Pass {
    private final List<Asked> asked;
    private final Iterator<SurveyedLeader> unvisited;
    private final long freshTs;
    private final long knownTs;
    private final List<OldestLockRead.Finding> findings = new ArrayList<>();
    /** A region that does not answer is left out, so that the passes after its recovery need not wait for it. */
    private final Loop.Cancellable deadline;
    private int reads;
    private boolean over;

    Pass(List<Asked> asked, Iterator<SurveyedLeader> unvisited) {
      this.asked = asked;
      this.unvisited = unvisited;
      freshTs = asked.stream().mapToLong(each -> each.query.freshTs()).max().orElseThrow();
      knownTs = asked.stream().mapToLong(each -> each.query.knownTs()).min().orElseThrow();
      deadline = loop.schedule(OldestLockSurvey.ANSWER_MILLIS, this::end);
    }

    void proceed() {
      if (over) return;
      for (int visited = 0; reads < READS_MAX && unvisited.hasNext(); visited++) {
        if (visited == SLICE_LEADERS) {
          loop.executeAfterIo(this::proceed);
          return;
        }
        visit(unvisited.next());
      }
      if (reads == 0) end();
    }

    private void visit(SurveyedLeader leader) {
      KeyRange rows = OldestLockRead.ROWS.intersect(leader.range());
      if (rows.isEmpty() || !leader.serves() || !isAskedFor(rows)) return;
      // This comes first: a prewrite is either seen below, or gets a later timestamp.
      leader.noteIssued(freshTs);
      long index = leader.settledIndex();
      Remembered last = remembered.get(leader.region());
      if (last != null && last.index == index && last.finding.rows().equals(rows)) {
        findings.add(last.finding);
        return;
      }
      reads++;
      leader.run(new OldestLockRead(knownTs, finding -> readEnded(leader.region(), index, finding)));
    }

    private boolean isAskedFor(KeyRange rows) {
      return asked.stream().anyMatch(each -> each.query.firstSectionOf(rows) >= 0);
    }

    /** If the read has seen a later write, that write is committed, and so the region never has this index again. */
    private void readEnded(long region, long index, OldestLockRead.Finding finding) {
      reads--;
      if (finding != null) {
        findings.add(finding);
        if (index != SurveyedLeader.UNSETTLED) remembered.put(region, new Remembered(index, finding));
      }
      // The region is in the middle of a task, in which it must not be visited by the next pass.
      loop.execute(this::proceed);
    }

    private void end() {
      if (over) return;
      over = true;
      deadline.cancel();
      List<OldestLockRead.Finding> found = List.copyOf(findings);
      for (Asked each : asked) loop.executeAfterIo(() -> {
        OldestLockReport report = new OldestLockReport(each.query);
        found.forEach(report::add);
        each.then.accept(report);
      });
      passing = false;
      beginPass();
    }
  }
}
