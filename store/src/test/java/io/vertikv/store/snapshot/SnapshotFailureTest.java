package io.vertikv.store.snapshot;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.doubles.engine.MemoryEngine;
import io.vertikv.proof.doubles.snapshot.MemorySnapshots;
import io.vertikv.proof.doubles.snapshot.PowerSwitch;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.Crc;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.engine.FailingEngine;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.FamilyRange;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.engine.TableFormat;
import io.vertikv.store.rpc.GroupMessage;
import io.vertikv.store.rpc.Transport;
import io.vertikv.store.snapshot.SnapshotAnswer.Expect;
import io.vertikv.store.snapshot.SnapshotAnswer.Refused;
import io.vertikv.store.snapshot.SnapshotManifest.DataFile;
import io.vertikv.store.snapshot.SnapshotRequest.Chunk;
import io.vertikv.store.snapshot.SnapshotRequest.Finish;
import io.vertikv.store.snapshot.SnapshotRequest.Offer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each side of a transfer meets wrong messages of the other one, or a failure of its own disk. */
class SnapshotFailureTest {
  private static final long INDEX = 40;
  private static final byte[] DATA = {1, 2, 3, 4};
  private static final RegionPoint POINT = Regions.point(Regions.RANGE, INDEX);
  private static final Bytes MANIFEST = manifest(TableFormat.PLAIN, POINT);
  private static final TransferId TRANSFER = new TransferId(POINT.id(), Crc.of(MANIFEST.array()));

  private final Random random = new Random(5);
  private final PowerSwitch fromPower = new PowerSwitch();
  private final MemoryEngine from = new MemoryEngine();
  private final FailingEngine to = new FailingEngine(new MemoryEngine());
  private final MemorySnapshots fromDisk = new MemorySnapshots(fromPower, random);
  private final MemorySnapshots toDisk = new MemorySnapshots(new PowerSwitch(), random);
  private final SnapshotPair pair = new SnapshotPair(SnapshotPair.small(), from, fromDisk, to, toDisk);

  SnapshotFailureTest() {
    Regions.write(from, random, INDEX, 10);
    Regions.write(to, random, 3, 10);
  }

  private static Bytes manifest(TableFormat format, RegionPoint point) {
    return SnapshotManifestCodec.encode(new SnapshotManifest(point, format, List.of(),
        List.of(new DataFile("000001-write.table", Family.WRITE, 1, DATA.length, Crc.of(DATA)))));
  }

  private static Offer offer(TransferId transfer, Bytes manifest) { return new Offer(transfer, 1, 11, 12, manifest); }

  private static Chunk chunk(int file, long offset, byte... data) {
    return new Chunk(TRANSFER, file, offset, Crc.of(data), Bytes.of(data));
  }

  private SnapshotAnswer ask(SnapshotRequest request) {
    List<byte[]> answers = new ArrayList<>();
    pair.receiver.asked(SnapshotPair.SENDER, SnapshotWire.encode(request), answers::add);
    pair.loop.runForMillis(10);
    assertEquals(1, answers.size());
    return SnapshotWire.answer(answers.getFirst());
  }

  private void assertReceiverKeepsNothing() {
    assertEquals(0, pair.receiver.underWay());
    assertEquals(List.of(), toDisk.names());
  }

  @Test
  void anOfferIsRefusedUnlessItsManifestFitsTheTransferAndTheEngine() {
    Refused foreign = new Refused("the manifest is not that of the transfer");
    assertEquals(foreign, ask(offer(new TransferId(POINT.id(), TRANSFER.manifestCrc() + 1), MANIFEST)));
    assertEquals(foreign, ask(offer(TRANSFER, manifest(TableFormat.PLAIN, Regions.point(Regions.RANGE, INDEX + 1)))));
    Bytes rocks = manifest(TableFormat.ROCKS, POINT);
    assertEquals(new Refused("tables of format ROCKS, not PLAIN"),
        ask(offer(new TransferId(POINT.id(), Crc.of(rocks.array())), rocks)));
    assertReceiverKeepsNothing();
  }

  @Test
  void aRequestOutOfOrderIsAnsweredWithTheBytesThatAreMissing() {
    assertEquals(new Expect(0, 0), ask(offer(TRANSFER, MANIFEST)));
    for (SnapshotRequest early : List.of(new Finish(TRANSFER), chunk(1, 0, DATA), chunk(0, 1, DATA), chunk(0, 0)))
      assertEquals(new Expect(0, 0), ask(early));
    assertEquals(new Expect(1, 0), ask(chunk(0, 0, DATA)));
    assertEquals(new Expect(1, 0), ask(chunk(1, 0, DATA)));
    assertEquals(List.of(), pair.arrivals);
    assertEquals(new SnapshotAnswer.Complete(), ask(new Finish(TRANSFER)));
    assertEquals(1, pair.arrivals.size());
  }

  @Test
  void aChunkBeyondTheEndOfItsFileEndsTheTransfer() {
    ask(offer(TRANSFER, MANIFEST));
    assertEquals(new Refused("a chunk goes beyond the end of file 0"), ask(chunk(0, 0, new byte[DATA.length + 1])));
    assertReceiverKeepsNothing();
  }

  /** The sender's disk returns other bytes than it was given, so the chunk's own checksum is right. */
  @Test
  void aFileThatDiffersFromTheManifestEndsTheTransfer() {
    ask(offer(TRANSFER, MANIFEST));
    assertEquals(new Refused("checksum of 000001-write.table"), ask(chunk(0, 0, new byte[DATA.length])));
    assertReceiverKeepsNothing();
  }

  @Test
  void onlyAWholeSnapshotOfTheWantedIndexIsRestored() {
    Map<String, Bytes> before = Regions.content(to, true);
    assertInstanceOf(RestoreOutcome.Unchanged.class, pair.restore(POINT.id()));
    ask(offer(TRANSFER, MANIFEST));
    assertInstanceOf(RestoreOutcome.Unchanged.class, pair.restore(POINT.id()));
    SnapshotId whole = pair.sendWell();
    SnapshotId other = Regions.point(Regions.RANGE, INDEX + 1).id();
    assertInstanceOf(RestoreOutcome.Unchanged.class, pair.restore(other));
    pair.receiver.discard(other);
    assertEquals(Optional.of(POINT), pair.receiver.point(whole));
    pair.receiver.discard(whole);
    assertInstanceOf(RestoreOutcome.Unchanged.class, pair.restore(whole));
    assertEquals(before, Regions.content(to, true));
  }

  @Test
  void aRestoreThatHasBegunIsNotDiscarded() {
    SnapshotId id = pair.sendWell();
    List<RestoreOutcome> outcomes = new ArrayList<>();
    pair.receiver.restore(id, false, outcomes::add);
    pair.receiver.discard(id);
    pair.loop.until(() -> !outcomes.isEmpty());
    assertInstanceOf(RestoreOutcome.Restored.class, outcomes.getFirst());
    assertEquals(Regions.content(from, true), Regions.content(to, true));
  }

  @ParameterizedTest
  @CsvSource({"index, holds snapshot", "format, has tables of format ROCKS", "length, has 3 bytes"})
  void aFolderThatHasChangedSinceItsArrivalIsNotRestored(String change, String reason) {
    Map<String, Bytes> before = Regions.content(to, true);
    SnapshotId id = pair.sendWell();
    var files = toDisk.folder(toDisk.names().getFirst()).files;
    switch (change) {
      case "index" -> files.get(SnapshotStore.MANIFEST).bytes = manifest(TableFormat.PLAIN,
          Regions.point(Regions.RANGE, INDEX + 1)).array();
      case "format" -> files.get(SnapshotStore.MANIFEST).bytes = manifest(TableFormat.ROCKS, POINT).array();
      default -> files.get(pair.arrivals.getFirst().manifest().files().getFirst().name()).bytes = new byte[3];
    }
    String said = assertInstanceOf(RestoreOutcome.Unchanged.class, pair.restore(id)).reason();
    assertTrue(said.contains(reason), said);
    assertEquals(before, Regions.content(to, true));
    assertReceiverKeepsNothing();
  }

  @Test
  void aSnapshotReplacesAStateThatIsTooDamagedToRead() {
    Map<String, Bytes> neighbours = Regions.content(to, false);
    SnapshotId id = pair.sendWell();
    to.fail(FailingEngine.Call.CURSOR, EngineFailure.Kind.CORRUPTION);
    assertInstanceOf(RestoreOutcome.Restored.class, pair.restore(id));
    to.recover();
    assertEquals(Regions.content(from, true), Regions.content(to, true));
    assertEquals(neighbours, Regions.content(to, false));
  }

  @Test
  void aDamagedRangeWithoutAnEndIsErasedUnreadButAFailedDiskIsReported() {
    byte[] before = {'w'};
    byte[] inside = {(byte) 0xFF, (byte) 0xFF};
    to.write(new EngineBatch().put(Family.WRITE, before, DATA).put(Family.WRITE, inside, DATA));
    List<FamilyRange> owned = List.of(new FamilyRange(Family.WRITE, new KeyRange(new byte[]{'x'}, new byte[0])));
    to.fail(FailingEngine.Call.CURSOR, EngineFailure.Kind.IO);
    assertThrows(EngineFailure.class, () -> RegionErasure.run(to, owned));
    to.fail(FailingEngine.Call.CURSOR, EngineFailure.Kind.CORRUPTION);
    RegionErasure.run(to, owned);
    assertNull(to.get(Family.WRITE, inside, ReadTier.DISK));
    assertArrayEquals(DATA, to.get(Family.WRITE, before, ReadTier.DISK));
  }

  @Test
  void aStartLeavesForeignFoldersAndRefusesAMarkerOfALaterVersion() throws IOException {
    pair.sendWell();
    toDisk.create("lost+found");
    SnapshotRecovery.run(to, new SnapshotStore(toDisk));
    assertEquals(List.of("lost+found"), toDisk.names());
    byte[] marker = RestoreMarker.value(POINT.last());
    marker[0]++;
    to.write(new EngineBatch().put(Family.META, RestoreMarker.key(Regions.REGION), marker));
    assertThrows(MalformedBytes.class, () -> SnapshotRecovery.run(to, new SnapshotStore(toDisk)));
  }

  @ParameterizedTest
  @CsvSource({"-1, 0", "1000, 0", "0, -1", "0, 1000000"})
  void aSenderGivesUpIfTheReceiverExpectsAByteThatDoesNotExist(int file, long offset) {
    assertEquals(new SendOutcome.Failed("store 2 expects byte " + offset + " of file " + file),
        outcomeOfAnswer(SnapshotWire.encode(new Expect(file, offset))));
  }

  @Test
  void aSenderGivesUpAtAnAnswerOfAnUnknownKind() {
    assertEquals(new SendOutcome.Failed("answer of store 2: snapshot answer of kind 9"),
        outcomeOfAnswer(new byte[]{1, 9}));
  }

  private SendOutcome outcomeOfAnswer(byte[] answer) {
    Transport answering = new Transport() {
      @Override
      public void send(long store, GroupMessage message) { throw new AssertionError(message); }

      @Override
      public void request(long store, byte[] payload, long deadlineNanos, ReplyTarget reply) {
        pair.loop.execute(() -> reply.answered(answer));
      }

      @Override
      public void flush() {}
    };
    new SnapshotSender(new SnapshotSender.Environment(pair.loop, pair.loop::execute, answering, from,
        new SnapshotStore(fromDisk)), new SnapshotBudget(pair.config))
        .send(new SnapshotTask(Regions.REGION, 1, 11, SnapshotPair.RECEIVER, 12, 1, Regions::describe),
            pair.outcomes::add);
    SendOutcome outcome = awaitOutcome();
    assertEquals(List.of(), fromDisk.names());
    return outcome;
  }

  private SendOutcome awaitOutcome() {
    pair.loop.until(() -> !pair.outcomes.isEmpty());
    return pair.outcomes.removeFirst();
  }

  @Test
  void aRegionWhoseRecordsExceedTheManifestsLimitIsNotSent() {
    from.write(new EngineBatch().put(Family.META, Regions.record("x"), new byte[SnapshotManifest.RECORD_BYTES_MAX]));
    pair.send(1);
    assertTrue(awaitOutcome().text().contains("too many records"));
    assertReceiverKeepsNothing();
  }

  @Test
  void aSenderWhoseDiskFailsEvenToDeleteReportsThatAndFreesItsPlace() {
    for (int i = 0; i <= pair.config.sendsMax(); i++) {
      fromPower.cutAfter(1);
      pair.send(1);
      assertInstanceOf(SendOutcome.Failed.class, awaitOutcome());
    }
    fromPower.on();
    assertEquals(POINT.id(), pair.sendWell());
  }

  @Test
  void anExportThatFailsAfterItWasCancelledCountsAsCancelled() {
    SnapshotSender.Handle handle = pair.send(1, _ -> {
      throw new EngineFailure(EngineFailure.Kind.CORRUPTION, "bad block", null);
    });
    pair.loop.runForMillis(1);
    handle.cancel();
    assertEquals(new SendOutcome.Cancelled(), awaitOutcome());
    assertEquals(0, pair.sender.underWay());
  }

  @Test
  void aSnapshotThatIsCancelledInLineLeavesItsPlaceToTheNextOnes() {
    for (int i = 0; i < pair.config.sendsMax(); i++) pair.send(1);
    SnapshotSender.Handle waiting = pair.send(1);
    pair.loop.runForMillis(1);
    pair.sender.cancelRegion(Regions.REGION + 1);
    assertEquals(pair.config.sendsMax() + 1, pair.sender.underWay());
    waiting.cancel();
    assertEquals(new SendOutcome.Cancelled(), awaitOutcome());
    pair.loop.until(() -> pair.sender.underWay() == 0);
    for (int i = 0; i <= pair.config.sendsMax(); i++) pair.send(1);
    List<Long> begun = new ArrayList<>();
    pair.sender.cancelAll();
    pair.loop.runForMillis(100);
    for (int i = 0; i <= pair.config.sendsMax(); i++) {
      pair.send(1, state -> {
        begun.add(pair.loop.nanoTime());
        return Regions.describe(state);
      });
    }
    pair.loop.runForMillis(3);
    assertEquals(pair.config.sendsMax(), begun.size(), "no place was lost, and none was added");
  }

  @Test
  void theStateOfAnotherRegionIsNotSent() {
    pair.sender.send(new SnapshotTask(Regions.REGION + 1, 1, 11, SnapshotPair.RECEIVER, 12, 1, Regions::describe),
        pair.outcomes::add);
    assertEquals(new SendOutcome.Failed("the source described region 7"), awaitOutcome());
    assertReceiverKeepsNothing();
  }

  @Test
  void aSnapshotThatWasDiscardedDoesNotArriveAgainWithALaterLeadersOffer() {
    ask(offer(TRANSFER, MANIFEST));
    ask(chunk(0, 0, DATA));
    ask(new Finish(TRANSFER));
    pair.receiver.discard(POINT.id());
    pair.receiver.discard(POINT.id());
    assertEquals(new SnapshotAnswer.Busy(), ask(new Offer(TRANSFER, 2, 13, 12, MANIFEST)));
    assertEquals(1, pair.arrivals.size());
    pair.receiver.discard(POINT.id());
    assertReceiverKeepsNothing();
  }

  @Test
  void aRestoreThatWaitsForRoomIsLeftToTheNextStartOfAStoreThatStops() throws IOException {
    SnapshotId id = pair.sendWell();
    List<RestoreOutcome> outcomes = new ArrayList<>();
    to.fail(FailingEngine.Call.INGEST, EngineFailure.Kind.DISK_FULL);
    pair.receiver.restore(id, false, outcomes::add);
    pair.loop.runForMillis(50);
    pair.receiver.stop();
    pair.loop.runForMillis(50);
    to.recover();
    pair.loop.runForMillis(50);
    assertEquals(List.of(), outcomes);
    SnapshotRecovery.run(to, new SnapshotStore(toDisk));
    assertEquals(Regions.content(from, true), Regions.content(to, true));
  }

  @Test
  void rowsThatAreLeftInTheRangeOfANewReplicaAreReplacedToo() {
    SnapshotId id = pair.sendWell();
    to.write(new EngineBatch().put(Family.WRITE, Regions.RANGE.start(), DATA));
    pair.isNew = true;
    assertInstanceOf(RestoreOutcome.Restored.class, pair.restore(id));
    assertEquals(Regions.content(from, true), Regions.content(to, true));
  }

  @Test
  @Tag("slow")
  void aFileOfManyMegabytesArrivesWhole() {
    byte[] large = new byte[5 << 20];
    random.nextBytes(large);
    from.write(new EngineBatch().put(Family.WRITE, Regions.RANGE.start(), large));
    SnapshotPair quick = new SnapshotPair(SnapshotConfig.of(0, 1, 0), from, fromDisk, to, toDisk);
    assertInstanceOf(RestoreOutcome.Restored.class, quick.restore(quick.sendWell()));
    assertEquals(Regions.content(from, true), Regions.content(to, true));
  }

  @Test
  void theOldestOfManyFinishedTransfersIsForgotten() {
    List<TransferId> transfers = LongStream.rangeClosed(1, 65)
        .mapToObj(region -> new TransferId(new SnapshotId(region, POINT.id().last()), 0)).toList();
    transfers.forEach(pair.receiver::finished);
    assertEquals(new SnapshotAnswer.Unknown(), ask(new SnapshotRequest.Finish(transfers.get(0))));
    assertEquals(new SnapshotAnswer.Complete(), ask(new SnapshotRequest.Finish(transfers.get(1))));
  }

  @Test
  void anOfferThatIsRepeatedWhileTheFolderIsMadeIsToldToComeAgain() {
    List<SnapshotAnswer> answers = new ArrayList<>();
    for (int i = 0; i < 2; i++) {
      pair.receiver.asked(SnapshotPair.SENDER, SnapshotWire.encode(offer(TRANSFER, MANIFEST)),
          answer -> answers.add(SnapshotWire.answer(answer)));
    }
    pair.loop.runForMillis(10);

    assertEquals(List.of(new SnapshotAnswer.Busy(), new Expect(0, 0)), answers);
  }

  @Test
  void aSnapshotThatIsCancelledAgainOrAfterItsEndHasOneOutcome() {
    SnapshotSender.Handle sent = pair.send(1);
    assertInstanceOf(SendOutcome.Sent.class, awaitOutcome());
    sent.cancel();
    SnapshotSender.Handle cancelled = pair.send(1);
    cancelled.cancel();
    cancelled.cancel();
    pair.loop.runForMillis(100);

    assertEquals(List.of(new SendOutcome.Cancelled()), pair.outcomes);
    assertEquals(Optional.of(POINT), pair.receiver.point(POINT.id()), "it was not abandoned");
  }
}
