package io.vertikv.txn.route.remote;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.region.RegionEpoch;
import io.vertikv.store.rpc.RequestKind;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.TransactionId;
import io.vertikv.txn.action.TransactionHeartbeat;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionRoute;
import io.vertikv.txn.region.RequestId;
import io.vertikv.txn.region.SingleKeys;
import io.vertikv.txn.route.ActionOperation;
import io.vertikv.txn.route.InFlightOperations;
import io.vertikv.txn.route.Note;
import io.vertikv.txn.route.PendingOperation;
import io.vertikv.txn.route.RouteCluster;
import io.vertikv.txn.route.RouteConfig;
import io.vertikv.txn.route.RouteTime;
import io.vertikv.txn.route.wire.OperationRequest;
import io.vertikv.txn.route.wire.OperationResponse;
import io.vertikv.txn.route.wire.WaitRequest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** What travels between a gateway and a server, byte by byte, and what is done about bytes that nobody wrote. */
class RouteWireTest {
  private static final String NAMED = "02 01 0000000000000002 00000000000000ff 03 05 2a 03 07 0161";
  private static final String NAMELESS = "02 01 0000000000000002 00000000000000ff 03 05 00 00 0062";

  private static byte[] hex(String text) { return HexFormat.of().parseHex(text.replace(" ", "")); }

  private static PendingOperation pending(Note.Portable note, long sequence) {
    PendingOperation pending = new PendingOperation(note,
        new InFlightOperations(new RouteTime().loop(), RouteConfig.defaults(), told -> {}), 1, 0);
    pending.name(255, sequence);
    pending.encode();
    return pending;
  }

  private static byte[] sent(PendingOperation pending, long stream) {
    return new ByteWriter().raw(pending.head(2, stream, 5)).followedBy(pending.rest().toByteArray());
  }

  private static final RegionRoute MOVED = new RegionRoute(7, new KeyRange(new byte[]{'a'}, new byte[0]),
      new RegionEpoch(5, 2), 3, List.of(3L, 4L));

  @Test
  void whatIsAskedIsWrittenLikeThis() {
    PendingOperation named = pending(Note.inLane(Note.Mode.WRITE, "a", null, 42), 7);
    named.uncertain = true;
    named.setsOut(3);
    assertArrayEquals(hex(NAMED), sent(named, 255));
    PendingOperation nameless = pending(Note.read("b"), 0);
    nameless.setsOut(3);
    assertArrayEquals(hex(NAMELESS), sent(nameless, 255));
  }

  @Test
  void oneThatMovedHereKeepsTheNameOfItsFirstStream() {
    PendingOperation moved = pending(Note.write("a"), 7);
    moved.setsOut(3);
    byte[] asked = sent(moved, 254);
    assertArrayEquals(hex("02 02 0000000000000002 00000000000000fe 03 05 00 05 07 00000000000000ff 0161"), asked);
    OperationRequest ask = OperationRequest.decode(asked);
    assertEquals(new OperationRequest(2, 254, 3, 5, 0, new RequestId(255, 7, false), ask.operation()), ask);
    assertThrows(MalformedBytes.class,
        () -> OperationRequest
            .decode(hex("02 01 0000000000000002 00000000000000fe 03 05 00 05 07 00000000000000ff 0161")));
  }

  @Test
  void whoWaitsAsksLikeThis() {
    byte[] wait = WaitRequest.wait(2, 255, 7, new byte[]{1, 'a'});
    assertArrayEquals(hex("02 03 0000000000000002 01 00000000000000ff 07 0161"), wait);
    assertTrue(WaitRequest.isOne(wait));
    WaitRequest ask = WaitRequest.decode(wait);
    assertEquals(new WaitRequest(2, false, 255, 7, ask.operation()), ask);
    assertArrayEquals(new byte[]{1, 'a'}, ask.operation().rest());
    byte[] withdraw = WaitRequest.withdraw(2, 255, 7);
    assertArrayEquals(hex("02 03 0000000000000002 02 00000000000000ff 07"), withdraw);
    assertTrue(WaitRequest.decode(withdraw).withdraws());
    assertThrows(MalformedBytes.class, () -> WaitRequest.decode(hex("02 03 0000000000000002 03 00000000000000ff 07")));
    assertThrows(MalformedBytes.class,
        () -> WaitRequest.decode(hex("02 03 0000000000000002 02 00000000000000ff 07 00")));
  }

  @Test
  void whatIsAskedIsReadAgain() {
    OperationRequest ask = OperationRequest.decode(hex(NAMED));
    assertEquals(new OperationRequest(2, 255, 3, 5, 42, new RequestId(255, 7, true), ask.operation()), ask);
    assertArrayEquals(new byte[]{1, 'a'}, ask.operation().rest());
  }

  @Test
  void whatIsToldIsWrittenLikeThis() {
    assertArrayEquals(hex("01 00 6f6b"), OperationResponse.done(new byte[]{'o', 'k'}));
    assertArrayEquals(hex("01 01 0000000000000003"), OperationResponse.failed(new RegionFailure.NotLeader(3)));
    assertArrayEquals(hex("01 04 66756c6c"), OperationResponse.failed(new RegionFailure.Busy("full")));
    assertArrayEquals(hex("01 07 0000000000000009 0000000000000008"),
        OperationResponse.failed(new RegionFailure.TooLarge(9, 8)));
    assertArrayEquals(hex("01 08 01 0000000000000007 01 61 00 05 02 03 02 03 04"),
        OperationResponse.failed(new RegionFailure.EpochNotMatch(List.of(MOVED))));
    assertArrayEquals(hex("01 09"), OperationResponse.failed(new RegionFailure.SeveralRegions()));
  }

  /** The number is told only when there are settings: older programs read what was made without. */
  @Test
  void aStepSaysByWhichSettingsItWasMade() {
    TransactionHeartbeat step = new TransactionHeartbeat(new TransactionId(1, 2), new byte[]{'k'}, List.of(),
        List.of(), null);
    String plain = written(new ActionOperation(step, failure -> {}));
    String settled = written(new ActionOperation(step, 300, new SingleKeys(), failure -> {}));
    assertEquals("a704", plain.substring(0, 4));
    assertEquals("a705ac02" + plain.substring(4), settled);
    assertEquals(settled, written(ActionOperation.read(new ByteReader(hex(settled)), null)));
  }

  private static String written(ActionOperation operation) {
    ByteWriter out = new ByteWriter();
    operation.writeTo(out);
    return HexFormat.of().formatHex(out.toByteArray());
  }

  @Test
  void everyFailureComesAcross() {
    List<RegionFailure> failures = List.of(new RegionFailure.NotLeader(0), new RegionFailure.Unavailable("u"),
        new RegionFailure.Unknown("ü"), new RegionFailure.Busy(""), new RegionFailure.DiskFull("d"),
        new RegionFailure.Defect("x"), new RegionFailure.TooLarge(2, 1), new RegionFailure.SeveralRegions(),
        new RegionFailure.OtherSettings(new SharedSettings(3, Bytes.utf8("s"))), new RegionFailure.Conflict(),
        new RegionFailure.LockTimeout(), new RegionFailure.Deadlock("1 wants a of 2"),
        new RegionFailure.IdleTimeout(), new RegionFailure.EpochNotMatch(List.of()),
        new RegionFailure.EpochNotMatch(List.of(MOVED)),
        new RegionFailure.EpochNotMatch(List.of(MOVED), new SharedSettings(300, Bytes.utf8("s"))));
    for (RegionFailure each : failures)
      assertEquals(each, OperationResponse.decode(OperationResponse.failed(each)).failure());
    assertArrayEquals(new byte[]{1, 2},
        OperationResponse.decode(OperationResponse.done(new byte[]{1, 2})).outcome().rest());
  }

  @Test
  void everyCutIsNoticed() {
    byte[] whole = hex(NAMED);
    for (int length = 0; length < whole.length - 2; length++) {
      byte[] part = java.util.Arrays.copyOf(whole, length);
      assertThrows(MalformedBytes.class, () -> OperationRequest.decode(part), "cut at " + length);
    }
    assertThrows(MalformedBytes.class, () -> OperationResponse.decode(new byte[0]));
    assertThrows(MalformedBytes.class, () -> OperationResponse.decode(hex("01 01 00")));
    assertThrows(MalformedBytes.class, () -> OperationResponse.decode(hex("02 00")));
    assertThrows(MalformedBytes.class, () -> OperationResponse.decode(hex("01 63")));
  }

  @Test
  void aServerAnswersWhateverItIsSent() {
    RouteCluster cluster = RouteCluster.ledBy(2);
    Random random = new Random(11);
    for (int i = 0; i < 300; i++) {
      byte[] payload = i % 2 == 0 ? hex(NAMED) : hex(NAMELESS);
      for (int k = random.nextInt(3); k >= 0; k--) payload[random.nextInt(payload.length)] = (byte) random.nextInt();
      byte[] garbage = java.util.Arrays.copyOf(payload, random.nextInt(payload.length + 3));
      List<byte[]> answers = new ArrayList<>();
      cluster.servers.get(2L).asked(1, garbage, answers::add);
      cluster.time.settle();
      assertEquals(1, answers.size());
      OperationResponse.decode(answers.getFirst());
    }
    Note write = Note.write("still here");
    cluster.run(write);
    assertTrue(write.over);
  }

  @Test
  void whatAnotherVersionAsksIsRefusedWithItsReason() {
    List<byte[]> answers = new ArrayList<>();
    RouteCluster.ledBy(2).servers.get(2L).asked(1, new byte[]{(byte) RequestKind.OPERATIONS.code(), 9}, answers::add);
    RegionFailure.Defect refused = assertInstanceOf(RegionFailure.Defect.class,
        OperationResponse.decode(answers.getFirst()).failure());
    assertEquals("the leader cannot read it: an operation of version 9, not up to 2", refused.message());
  }

  @Test
  void anAnswerThatIsGarbageLeavesAWriteUnknown() {
    RouteCluster cluster = RouteCluster.ledBy(2);
    cluster.wire.garbled = true;
    Note write = Note.write("a");
    Note read = Note.read("b");
    cluster.run(write, read);
    assertInstanceOf(RegionFailure.Unknown.class, write.failure);
    assertInstanceOf(RegionFailure.Unavailable.class, read.failure);
  }

  @Test
  void anAttemptEndsWhenALaneHasTooManyForgottenRequests() {
    StreamOrder order = new StreamOrder(new StreamOrder.Lanes());
    assertTrue(order.admits(3, 0, 1));
    for (int i = 1; i <= 1_024; i++) order.forgotten().add(order.lane(1), new RequestId(7, i, false));
    assertTrue(order.admits(3, 1, 2));
    assertFalse(order.admits(3, 2, 1));
    assertTrue(order.admits(4, 0, 1));
  }

  @Test
  void anAttemptEndsWithItsFirstGap() {
    StreamOrder order = new StreamOrder(new StreamOrder.Lanes());
    assertTrue(order.admits(3, 0, 1));
    assertTrue(order.admits(3, 1, 1));
    assertFalse(order.admits(3, 3, 1));
    assertFalse(order.admits(3, 2, 1));
    assertFalse(order.admits(2, 0, 1));
    assertTrue(order.admits(4, 0, 1));
    order.refuse(3);
    assertTrue(order.admits(4, 1, 1));
    order.refuse(4);
    assertFalse(order.admits(4, 2, 1));
    assertFalse(order.admits(6, 1, 1));
  }

  @Test
  void aWaitOfAnOperationThatCannotWaitIsRefused() {
    List<byte[]> answers = new ArrayList<>();
    RouteCluster.ledBy(2).servers.get(2L).asked(1, WaitRequest.wait(2, 255, 7, new byte[]{1, 'a'}), answers::add);
    assertInstanceOf(RegionFailure.Defect.class, OperationResponse.decode(answers.getFirst()).failure());
  }

  @Test
  void aRequestThatEndsBeforeItsRegionGoesToTheHomeLoop() {
    OperationServer server = RouteCluster.ledBy(2).servers.get(2L);
    assertEquals(2, server.groupOf(hex(NAMED)));
    assertEquals(0, server.groupOf(hex("02 01 00")));
  }
}
