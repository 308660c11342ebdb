package io.vertikv.txn.region.cache;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.txn.OverlayCursor;
import io.vertikv.txn.region.batch.Batch;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class UnappliedBatchesTest {
  private static Batch withRow(long index) {
    Batch batch = new Batch(index);
    batch.index = index;
    batch.bulk = Batch.Bulk.of(List.of(new OverlayCursor.Entry(new byte[1], new byte[1])));
    batch.payload = Bytes.of(new byte[1]);
    return batch;
  }

  @Test
  void aBatchKeepsItsRowsOnlyUntilItIsApplied() {
    UnappliedBatches unapplied = new UnappliedBatches();
    List<Batch> batches = List.of(withRow(1), withRow(2));
    batches.forEach(unapplied::add);
    List<Boolean> heard = new ArrayList<>();
    unapplied.applied(1, batch -> heard.add(batch.bypassesTable()));
    assertEquals(List.of(true), heard);
    assertEquals(List.of(true, false), batches.stream().map(batch -> batch.bulk.isEmpty()).toList());
  }
}
