package io.vertikv.txn.retention;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.placement.host.PlacementAnswer;
import io.vertikv.placement.host.PlacementRequest;
import io.vertikv.placement.host.PlacementWire;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.txn.lease.DatedLeases;
import io.vertikv.txn.lease.LeaseRecord;
import io.vertikv.txn.lease.RetentionLease;
import io.vertikv.txn.lease.RetentionLeases;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LeaseChangeTest {
  private static final Bytes NAME = Bytes.utf8("a");
  private static final String LEASE = "01 61 01 0000000000000005 64 0000000000000000";

  private LeaseRecord record = LeaseRecord.adopting(RetentionLeases.NONE, 1);
  private long ts = 100;
  private long nowMillis;

  private static LeaseCommand.Create create(Bytes name, long issuedTs) {
    return new LeaseCommand.Create(new RetentionLease(name, Set.of(RetentionLease.Kind.CHANGES), issuedTs, 100, 0));
  }

  private LeaseAnswer.Verdict run(LeaseCommand command) {
    LeaseChange change = LeaseChange.of(command, record, ++ts, nowMillis);
    record = change.record();
    return change.verdict();
  }

  @Test
  void aRepeatedOrDelayedCommandHasNoSecondEffect() {
    assertEquals(LeaseAnswer.Verdict.DONE, run(create(NAME, 5)));
    assertEquals(LeaseAnswer.Verdict.DONE, run(create(NAME, 5)));
    assertEquals(LeaseAnswer.Verdict.NAME_TAKEN, run(create(NAME, 6)));
    assertEquals(LeaseAnswer.Verdict.DONE, run(new LeaseCommand.Drop(NAME, 7)));
    assertEquals(LeaseAnswer.Verdict.DONE, run(new LeaseCommand.Drop(NAME, 7)));
    run(create(NAME, 5));
    run(new LeaseCommand.Adopt(RetentionLeases.NONE.with(create(NAME, 5).lease().renewed(0, 0))));
    assertEquals(List.of(), record.registered());
    run(create(NAME, 9));
    assertEquals(LeaseAnswer.Verdict.NO_SUCH_LEASE, run(new LeaseCommand.Drop(NAME, 8)));
    assertTrue(record.find(NAME).isPresent());
  }

  @Test
  void aLeaseLapsesByTheLeadersTimeSinceItsLastRenewal() {
    run(create(NAME, 5));
    long generation = record.generation();
    nowMillis = 99;
    assertEquals(LeaseAnswer.Verdict.DONE, run(new LeaseCommand.Renew(NAME, 50)));
    nowMillis = 198;
    assertEquals(LeaseAnswer.Verdict.DONE, run(new LeaseCommand.Renew(NAME, 40)));
    assertEquals(50, record.leases().keptFrom(RetentionLease.Kind.CHANGES));
    assertEquals(generation, record.generation());
    nowMillis = 298;
    assertEquals(LeaseAnswer.Verdict.NO_SUCH_LEASE, run(new LeaseCommand.Renew(NAME, 0)));
    assertTrue(record.toStored().notice().isNone());
  }

  @Test
  void theNumberOfLeasesIsLimited() {
    for (int i = 0; i < RetentionLeases.COUNT_MAX; i++)
      assertEquals(LeaseAnswer.Verdict.DONE, run(create(Bytes.utf8("n" + i), 2L + i)));
    assertEquals(LeaseAnswer.Verdict.TOO_MANY, run(create(NAME, 99)));
  }

  private static Bytes hex(String text) { return Bytes.of(HexFormat.of().parseHex(text.replace(" ", ""))); }

  private static void pinned(String text, LeaseCommand command) {
    assertEquals(hex(text), LeaseWire.encode(command));
    assertEquals(command, LeaseWire.command(hex(text)));
    assertThrows(MalformedBytes.class, () -> LeaseWire.command(hex(text + "00")));
  }

  @Test
  void theBytesArePinned() {
    RetentionLease lease = create(NAME, 5).lease();
    pinned("01 01" + LEASE, create(NAME, 5));
    pinned("01 02 0161 0000000000000007", new LeaseCommand.Renew(NAME, 7));
    pinned("01 03 0161 0000000000000007", new LeaseCommand.Drop(NAME, 7));
    pinned("01 04 01" + LEASE, new LeaseCommand.Adopt(RetentionLeases.NONE.with(lease)));
    pinned("01 05 0000000000000007", new LeaseCommand.Read(7));

    DatedLeases dated = new DatedLeases(9, record.created(lease, 8));
    String bytes = "0000000000000009 01 0000000000000008 0000000000000008 01 0000000000000005" + LEASE
        + "01 0000000000000005";
    LeaseAnswer answer = new LeaseAnswer(LeaseAnswer.Verdict.NAME_TAKEN, dated, 3);
    assertEquals(hex("01 02 0000000000000003" + bytes), LeaseWire.encode(answer));
    assertEquals(answer, LeaseWire.answer(LeaseWire.encode(answer)));
    LeaseWire.Push push = new LeaseWire.Push(dated, true);
    assertEquals(hex("38 01 01" + bytes), Bytes.of(LeaseWire.encode(push)));
    assertEquals(push, LeaseWire.push(LeaseWire.encode(push)));
    assertEquals(hex("08 01 38 0161"), Bytes.of(PlacementWire.encode(new PlacementRequest.Leases(NAME))));
    assertEquals(hex("01 38 0161"), Bytes.of(PlacementWire.encode(new PlacementAnswer.Leases(NAME))));
  }

  @Test
  void unknownKindsAndVerdictsAreRefused() {
    assertThrows(MalformedBytes.class, () -> LeaseWire.command(hex("01 06")));
    DatedLeases dated = new DatedLeases(9, record);
    byte[] answer = LeaseWire.encode(new LeaseAnswer(LeaseAnswer.Verdict.DONE, dated, 3)).array().clone();
    answer[1] = (byte) LeaseAnswer.Verdict.values().length;
    assertThrows(MalformedBytes.class, () -> LeaseWire.answer(Bytes.of(answer)));
    byte[] push = LeaseWire.encode(new LeaseWire.Push(dated, true));
    push[0]++;
    assertThrows(MalformedBytes.class, () -> LeaseWire.push(push));
  }

  @Test
  void aCreationThatIsRepeatedAfterManyOtherCommandsStillFindsItsOwnLease() {
    run(create(NAME, 5));
    for (long issuedTs = 10; issuedTs < 110; issuedTs += 2) {
      run(create(Bytes.utf8("other"), issuedTs));
      run(new LeaseCommand.Drop(Bytes.utf8("other"), issuedTs + 1));
    }
    LeaseRecord before = record;
    assertFalse(before.lastCommands().contains(5L));
    assertEquals(LeaseAnswer.Verdict.DONE, run(create(NAME, 5)));
    assertEquals(before, record);
  }
}
