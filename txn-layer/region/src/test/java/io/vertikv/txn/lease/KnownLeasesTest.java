package io.vertikv.txn.lease;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.placement.lease.LeaseNotice;
import io.vertikv.store.bytes.Bytes;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class KnownLeasesTest {
  private static final RetentionLease.Kind CHANGES = RetentionLease.Kind.CHANGES;
  private static final RetentionLease FEED = new RetentionLease(Bytes.utf8("feed"), Set.of(CHANGES), 5, 100, 1_000);
  private static final RetentionLeases OWN = RetentionLeases.NONE.with(FEED);

  private final KnownLeases known = new KnownLeases();

  private long keptFrom(RetentionLeases own, long generation, long nowMillis) {
    return known.holding(own, generation, nowMillis).at(nowMillis).keptFrom(CHANGES);
  }

  @Test
  void aReplicaThatIsAheadOfItsStoresCopyKeepsEverythingUntilTheStoreHasAsked() {
    assertEquals(Long.MAX_VALUE, keptFrom(RetentionLeases.NONE, 0, 0));
    assertEquals(0, known.takeWantedTs());
    assertEquals(0, keptFrom(RetentionLeases.NONE, 10, 0));
    assertEquals(10, known.takeWantedTs());
    known.learn(new DatedLeases(10, LeaseRecord.adopting(OWN, 10)));
    assertEquals(5, keptFrom(RetentionLeases.NONE, 10, 2_000), "the store's clock has ended the lease");
    assertEquals(0, known.takeWantedTs());
  }

  @Test
  void aLaterCopyCountsEvenIfThePlacementGroupHasLostEntries() {
    known.learn(new DatedLeases(10, LeaseRecord.adopting(OWN, 10)));
    known.learn(new DatedLeases(9, LeaseRecord.adopting(RetentionLeases.NONE, 3)));
    assertEquals(5, keptFrom(RetentionLeases.NONE, 10, 0));
    known.learn(new DatedLeases(11, LeaseRecord.adopting(RetentionLeases.NONE, 3)));
    assertEquals(Long.MAX_VALUE, keptFrom(RetentionLeases.NONE, 10, 0));
  }

  @Test
  void anAnnouncedLeaseHoldsUntilACopyCoversIt() {
    known.hear(new LeaseNotice(10, OWN.kindBits()));
    known.learn(new DatedLeases(9, LeaseRecord.adopting(RetentionLeases.NONE, 3)));
    assertEquals(new LeaseNotice(10, OWN.kindBits()), known.view().notice());
    assertTrue(known.inForce(RetentionLeases.NONE, 0).keep(CHANGES));
    assertEquals(10, known.takeWantedTs());
    known.learn(new DatedLeases(12, LeaseRecord.adopting(RetentionLeases.NONE, 10)));
    assertFalse(known.inForce(OWN, 0).keep(CHANGES));
  }

  @Test
  void aRegionsOwnLeaseLapsesOnlyIfNoRecordCanHaveRenewedIt() {
    assertEquals(Long.MAX_VALUE, keptFrom(OWN, 0, 2_000));
    known.expectRecordWhen(() -> true);
    assertEquals(5, keptFrom(OWN, 0, 2_000));
    known.learn(new DatedLeases(known.takeWantedTs(), LeaseRecord.NONE));
    assertEquals(Long.MAX_VALUE, keptFrom(OWN, 0, 2_000));
  }

  @Test
  void theRecordRemembersOnlyItsLastCommands() {
    LeaseRecord record = LeaseRecord.adopting(OWN, 1);
    for (long command = 1; command <= 70; command++) record = record.dropped(FEED.name(), command, command);
    assertEquals(LongStream.rangeClosed(7, 70).boxed().toList(), record.lastCommands());
  }

  @Test
  @Timeout(60)
  void aNoticeThatWasOvertakenByANewerOneIsIgnored() throws InterruptedException {
    KnownLeases racing = new KnownLeases();
    LeaseNotice newer = new LeaseNotice(9, 1 << RetentionLease.Kind.CHANGES.ordinal());
    Thread late = new Thread(() -> racing.hear(new LeaseNotice(8, 1 << RetentionLease.Kind.EXPIRED.ordinal())));
    synchronized (racing) {
      late.start();
      while (late.getState() != Thread.State.BLOCKED) Thread.onSpinWait();
      racing.hear(newer);
    }
    late.join();
    assertEquals(newer, racing.view().notice());
  }
}
