package io.vertikv.tikv.resolved;

import io.vertikv.store.proto.ProtoWriter;
import io.vertikv.store.version.Feature;
import io.vertikv.tikv.call.RegionSender;
import io.vertikv.tikv.gc.SafePointMethods;
import java.util.function.LongConsumer;

/**
 * Answers the polls of one loop's clients with the result of the node's {@link OldestLockSurvey}. A cluster whose version has no surveys
 * gives the GC safe point, before which all locks are resolved. For the sender's loop.
 */
public final class ResolvedTimestamp {
  private static final int SAFE_POINT = 2;

  private final RegionSender sender;
  private final OldestLockSurvey survey;
  private long safePoint = OldestLockSurvey.NOTHING_RESOLVED;
  private boolean readsSafePoint;

  public ResolvedTimestamp(RegionSender sender, OldestLockSurvey survey) {
    this.sender = sender;
    this.survey = survey;
  }

  /** @param then told once, perhaps within this call. A poll never fails, because an earlier value stays true */
  public void poll(LongConsumer then) {
    if (sender.environment().version().supports(Feature.OLDEST_LOCKS)) {
      survey.poll(sender.environment().loop(), ts -> then.accept(Math.max(safePoint, ts)));
      return;
    }
    readSafePoint();
    then.accept(safePoint);
  }

  private void readSafePoint() {
    if (readsSafePoint) return;
    readsSafePoint = true;
    SafePointMethods.call(sender, "GetGCSafePoint", new ProtoWriter().toMessage(), result -> {
      readsSafePoint = false;
      // After a failure the next poll asks again.
      if (result.message() != null) safePoint = Math.max(safePoint, result.message().number(SAFE_POINT));
    });
  }
}
