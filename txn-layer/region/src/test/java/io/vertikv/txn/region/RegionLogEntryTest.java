package io.vertikv.txn.region;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.vertikv.proof.doubles.engine.MemoryEngine;
import io.vertikv.raft.log.EntryKind;
import io.vertikv.raft.log.LogEntry;
import io.vertikv.raft.log.Payload;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.group.entry.EntryBytes;
import io.vertikv.txn.change.ChangeFormat;
import io.vertikv.txn.region.apply.HistoryHolds;
import io.vertikv.txn.region.apply.LoadedRegion;
import io.vertikv.txn.region.apply.RegionApplier;
import io.vertikv.txn.region.apply.WrittenVersions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RegionLogEntryTest {
  @Test
  void theCodesOfCommandsAreThese() {
    for (int code = 0; code < 256; code++) {
      Bytes bytes = Bytes.of(new byte[]{(byte) code});
      RegionLogEntry expected = switch (code) {
        case 1, 2, 3 -> new RegionLogEntry.Write(false);
        case 0x4D -> new RegionLogEntry.Write(true);
        case 0x40, 0x4C -> new RegionLogEntry.Split(bytes);
        case 0x41, 0x42 -> new RegionLogEntry.Division(bytes);
        case 0x43, 0x44, 0x46 -> new RegionLogEntry.Merge(bytes, false);
        case 0x45 -> new RegionLogEntry.Merge(bytes, true);
        case 0x47 -> new RegionLogEntry.Check();
        case 0x4E -> new RegionLogEntry.Part(false);
        case 0x4F -> new RegionLogEntry.Part(true);
        case 0x50 -> new RegionLogEntry.CopyingWrite();
        case 0x51 -> new RegionLogEntry.Closing(bytes);
        default -> new RegionLogEntry.Unknown(bytes);
      };
      assertEquals(expected, RegionLogEntry.of(command(bytes.array())), "code " + code);
    }
  }

  @Test
  void theCodesOfBatchesAreThese() {
    assertEquals(List.of(1, 2, 3, 0x4D, 0x4E, 0x4F, 0x50), IntStream.range(0, 256)
        .filter(code -> RegionLogEntry.of(command(new byte[]{(byte) code})).isBatch()).boxed().toList());
  }

  @Test
  void theEntriesOfRaftAreNoCommands() {
    assertEquals(new RegionLogEntry.NoOp(), RegionLogEntry.of(new LogEntry(1, 1, EntryKind.NO_OP, Payload.NONE)));
    assertEquals(new RegionLogEntry.PeerChange(),
        RegionLogEntry.of(new LogEntry(1, 1, EntryKind.MEMBERSHIP, Payload.NONE)));
  }

  @Test
  void writesShareOneInstance() {
    assertSame(RegionLogEntry.of(command(new byte[]{2, 7})), RegionLogEntry.of(command(new byte[]{3, 8})));
  }

  @Test
  void anUnknownCommandFailsWhenItIsApplied() {
    MemoryEngine engine = new MemoryEngine((family, key) -> true);
    LoadedRegion loaded = LoadedRegion.read(engine, TestReplicas.whole(2), RequestLimits.DEFAULT);
    RegionApplier applier = new RegionApplier(2, engine, loaded, RegionConfig.defaults(), new HistoryHolds(0),
        ChangeFormat.NOTHING);
    Map<String, byte[]> commands = Map.of("an empty command", new byte[0],
        "an unknown command of 3 bytes with the code 200", new byte[]{(byte) 200, 0, 0},
        "an unknown command of 2 bytes with the code 71", new byte[]{RegionLogEntry.CHECK, 0});
    commands.forEach((description, bytes) -> assertEquals("entry 1 of region 2 is " + description,
        assertThrows(MalformedBytes.class, () -> applier.apply(List.of(command(bytes)), new EngineBatch()))
            .getMessage()));
  }

  private static LogEntry command(byte[] bytes) {
    return new LogEntry(1, 1, EntryKind.COMMAND, new EntryBytes(Bytes.of(bytes)));
  }

  @Test
  void aCacheLearnsNoRowFromAnEntryWhoseEffectsItCannotTell() {
    for (int code : List.of(RegionLogEntry.JOINT_PART_IN_DOUBT, RegionLogEntry.TABLE, RegionLogEntry.COPYING_WRITE,
        RegionLogEntry.SPLIT, RegionLogEntry.COUNTED_DIVISION, RegionLogEntry.TAKE_OVER, 200)) {
      List<byte[]> written = new ArrayList<>();
      assertFalse(WrittenVersions.read(command(new byte[]{(byte) code}), (key, _) -> written.add(key)), "code " + code);
      assertEquals(List.of(), written);
    }
  }
}
