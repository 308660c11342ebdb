package io.vertikv.txn.coordinate.joint;

import io.vertikv.store.loop.Loop;
import io.vertikv.txn.action.Prewrite;
import io.vertikv.txn.action.TransactionRecord;
import io.vertikv.txn.region.JointPart;
import io.vertikv.txn.region.JointRegion;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Follows the {@link JointPart}s of a replicated joint commit after the vote. It decides once whether they are confirmed or in doubt, and then tells the
 * regions when they may forget their parts. Any thread.
 *
 * <p>A region in doubt asks the primary's region, and a primary in doubt asks all others. So the other regions remember their parts until the primary's is
 * closed, and the primary's region remembers its part until all others have forgotten theirs.
 */
final class ProvisionalCommit {
  private final Map<Loop, List<Part>> byLoop = new LinkedHashMap<>();
  /** Hears true for a confirmed commit. Null once it is decided, because the regions keep this object for longer than the transaction's values. */
  private Consumer<Boolean> onVerdict;
  private int parts;
  private int logged;
  private int forgotten;
  private volatile boolean primaryClosed;
  private volatile boolean othersForgotten;
  private volatile boolean hurried;

  ProvisionalCommit(Consumer<Boolean> onVerdict) { this.onVerdict = onVerdict; }

  /** Before the vote, the primary first. */
  synchronized JointPart add(Prewrite prewrite, JointCommits.Replica replica) {
    Part part = new Part(prewrite, replica.region(), parts++ == 0);
    byLoop.computeIfAbsent(replica.loop(), _ -> new ArrayList<>()).add(part);
    return part;
  }

  /** Does nothing once the commit is confirmed. */
  void giveUp() { decide(false); }

  private void decide(boolean confirmed) {
    Consumer<Boolean> listener;
    synchronized (this) {
      listener = onVerdict;
      onVerdict = null;
    }
    if (listener == null) return;
    // The next commit's vote must find the parts confirmed. A loop that has yet to propose its parts must either see the doubt, or get it afterwards.
    if (confirmed) onEachLoop(part -> part.region.confirm(part));
    listener.accept(confirmed);
    if (!confirmed) onEachLoop(part -> part.region.doubt(part));
  }

  private synchronized boolean isLastLogged() { return ++logged == parts; }

  private synchronized boolean isLastOtherForgotten() { return ++forgotten == parts - 1; }

  private void wakeIfHurried() {
    if (hurried) onEachLoop(part -> part.region.hurryParts());
  }

  private void onEachLoop(Consumer<Part> task) {
    byLoop.forEach((loop, ofLoop) -> loop.execute(() -> ofLoop.forEach(task)));
  }

  private final class Part implements JointPart {
    private final JointRegion region;
    private final boolean isPrimary;
    /** Null once the part is logged. */
    private Prewrite prewrite;

    Part(Prewrite prewrite, JointRegion region, boolean isPrimary) {
      this.prewrite = prewrite;
      this.region = region;
      this.isPrimary = isPrimary;
    }

    @Override
    public byte[] recordKey() { return prewrite.key(); }

    @Override
    public TransactionRecord prepared() { return prewrite.checked(); }

    @Override
    public void logged() {
      prewrite = null;
      if (isLastLogged()) decide(true);
    }

    @Override
    public void giveUp() { decide(false); }

    @Override
    public void closed() {
      if (!isPrimary) return;
      primaryClosed = true;
      wakeIfHurried();
    }

    @Override
    public boolean mayForget() { return isPrimary ? othersForgotten : primaryClosed; }

    @Override
    public void forgotten() {
      if (isPrimary || !isLastOtherForgotten()) return;
      othersForgotten = true;
      wakeIfHurried();
    }

    @Override
    public void hurry() {
      if (hurried) return;
      hurried = true;
      wakeIfHurried();
    }

    @Override
    public boolean isHurried() { return hurried; }
  }
}
