package io.vertikv.txn.route;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.route.wire.PortableOperation;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Handovers that fail, and bytes that no node writes. */
class HandoverTest {
  private static final RegionFailure FULL = new RegionFailure.DiskFull("no room");

  private static Handover of(int members, boolean listsEnds) {
    List<PortableOperation> writes = Collections.nCopies(members, Note.write("w"));
    return Handover.of(new byte[]{'a'}, writes, listsEnds, _ -> {});
  }

  private static byte[] encode(Handover handover) {
    ByteWriter out = new ByteWriter();
    handover.writeTo(out);
    return out.toByteArray();
  }

  private static Handover read(byte[] bytes) { return Handover.read(new ByteReader(bytes), Note::decode); }

  @Test
  void anOlderSenderLearnsOnlyThatItsFailedMemberWasNotRun() {
    Handover received = read(encode(of(1, false)));
    received.noteEnd(FULL);
    assertArrayEquals(new byte[]{0}, received.outcome());
  }

  @Test
  void aNewerSenderLearnsTheFailureOfItsMember() {
    Handover sent = of(2, true);
    Handover received = read(encode(sent));
    received.noteEnd(FULL);
    sent.recall(received.outcome());
    assertEquals(1, sent.endedCount());
    assertEquals(FULL, sent.failureOf(0));
  }

  @Test
  void aHandoverOfAnotherVersionOrWithTooManyMembersIsRefused() {
    byte[] bytes = encode(of(Handover.MEMBERS_MAX, true));
    assertEquals(Handover.MEMBERS_MAX, read(bytes).members().size());
    bytes[1] = 3;
    assertThrows(MalformedBytes.class, () -> read(bytes));
    assertThrows(MalformedBytes.class, () -> read(encode(of(Handover.MEMBERS_MAX + 1, true))));
  }

  /** An unknown kind, two ends for one member, and a failure that holds a success. */
  @ParameterizedTest
  @ValueSource(strings = {"03", "020200000000", "020101020100"})
  void anOutcomeThatDoesNotFitItsHandoverIsRefused(String outcome) {
    assertThrows(MalformedBytes.class, () -> of(1, true).recall(HexFormat.of().parseHex(outcome)));
  }

  @Test
  void anInquiryIsNotLoggedAsItsMember() {
    assertEquals("Inquiry", of(0, true).toString());
    assertEquals("Inquiry", of(1, true).inquiry(0, _ -> {}).toString());
    assertEquals("2 operations for another coordinator", of(2, true).toString());
  }
}
