package io.vertikv.txn.region;

import io.vertikv.store.group.OtherStores;
import io.vertikv.store.group.StoreSupports;
import io.vertikv.store.group.Succession;

/** The other stores of a test whose links never break, and whose stores exchange no heartbeats. */
public final class ConnectedStores {
  private ConnectedStores() {}

  public static OtherStores create() { return create(new Succession(0)); }

  static OtherStores create(Succession succession) {
    return new OtherStores(_ -> true, new StoreSupports(0), succession);
  }
}
