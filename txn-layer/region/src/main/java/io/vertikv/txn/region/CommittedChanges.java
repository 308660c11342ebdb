package io.vertikv.txn.region;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.SharedSettings;
import java.util.List;

/**
 * What the regions that this store leads have changed, told once it is committed and behind the outcome of the operation that did it: whatever wrote it,
 * commands, expiry or open transactions. The coordinators of this store report their batches here too. One for all regions of a store. While nobody listens it costs an operation one look at a field.
 *
 * <p>A leader may be gone before it could tell. So whoever takes over says {@link Listener#unsure}, as does who has lost it: a listener at every store
 * that may lead hears either of a change, or that there may have been some.
 */
public final class CommittedChanges {
  /** Called on the loops of regions and coordinators. */
  public interface Listener {
    /**
     * @param origin null: nobody's in particular
     * @param keys   as stored; some may be there more than once
     * @param ranges that were deleted as a whole
     */
    void changed(Origin origin, List<byte[]> keys, List<KeyRange> ranges);

    /** Names stand for other keys from here on. */
    void renamed();

    /** A region's leadership has come here or has gone: the listener may have missed commits in its range. */
    void unsure(KeyRange range, SharedSettings settings);
  }

  private volatile Listener listener;

  /** Any thread. Operations that run from here on are told; null: nobody listens any more. */
  public void listen(Listener told) {
    listener = told;
  }

  /** Null: nobody listens. */
  public Listener listener() {
    return listener;
  }

  public void unsure(KeyRange range, SharedSettings settings) {
    Listener told = listener;
    if (told != null) told.unsure(range, settings);
  }
}
