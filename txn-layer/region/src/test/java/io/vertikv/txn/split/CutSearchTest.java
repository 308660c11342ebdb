package io.vertikv.txn.split;

import static io.vertikv.txn.region.TestOperation.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.doubles.engine.MemoryEngine;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.Family;
import io.vertikv.txn.region.SingleKeys;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Keys are four bytes of unit and one of part; a border is where the first three bytes of the unit change. */
class CutSearchTest {
  static final KeyUnits UNITS = new KeyUnits() {
    @Override
    public byte[] startOf(byte[] key) { return Arrays.copyOf(key, Integer.BYTES); }

    @Override
    public byte[] endOf(byte[] start) { return KeyRange.successorOfPrefix(start); }

    @Override
    public byte[] record(byte[] start, byte[] name) {
      throw new AssertionError("the search for a cut needs no record");
    }

    @Override
    public KeyRange walkable() { return KeyRange.ALL; }

    @Override
    public byte[] outline(byte[] value) { return record(value, value); }

    @Override
    public byte[] possibleIn(KeyRange region) { return outline(region.start()); }

    @Override
    public byte[] borderBetween(byte[] before, byte[] start) {
      return Arrays.equals(before, 0, 3, start, 0, 3) ? null : Arrays.copyOf(start, 3);
    }
  };

  private final MemoryEngine engine = new MemoryEngine();

  private void put(int unit, int parts, int bytes) {
    EngineBatch batch = new EngineBatch();
    for (int part = 0; part < parts; part++)
      batch.put(Family.WRITE, ByteBuffer.allocate(Integer.BYTES + 1).putInt(unit).put((byte) part).array(),
          new byte[bytes]);
    engine.write(batch);
  }

  private List<byte[]> find(CutSearch.Weight weight, int pieces) {
    return CutSearch.find(engine, KeyRange.ALL, UNITS, weight, pieces);
  }

  static int unit(byte[] cut) { return ByteBuffer.wrap(Arrays.copyOf(cut, Integer.BYTES)).getInt(); }

  @Test
  void piecesWeighTheSame() {
    for (int unit = 0; unit < 20_000; unit++) put(unit, 1, unit < 10_000 ? 10 : 25);
    List<byte[]> cuts = find(CutSearch.Weight.BYTES, 3);
    // 10,000 units of 15 bytes and 10,000 of 30: a third of the weight lies in all of the former.
    assertEquals(2, cuts.size());
    assertEquals(10_000, unit(cuts.get(0)), 200);
    assertEquals(15_000, unit(cuts.get(1)), 200);
    assertEquals(10_000, unit(find(CutSearch.Weight.UNITS, 2).getFirst()), 200);
  }

  /** Keys of a MiB: all places at once would be as much as the region. */
  @Test
  void longKeysAreNotAllRemembered() {
    int unitBytes = 1 << 20;
    CutSearch search = searchAmongKeys(64, unitBytes);
    List<byte[]> cuts = search.run(engine, KeyRange.ALL, 2);
    assertEquals(32, unit(cuts.getFirst()), 8);
    assertTrue(search.placesBytes() <= 8L * unitBytes, search.placesBytes() + " bytes of places");
  }

  @Test
  void cutsThatAreTooLongForOneEntryAreLeftToLaterSplits() {
    assertEquals(2, searchAmongKeys(5, 5 << 20).run(engine, KeyRange.ALL, 5).size());
  }

  private CutSearch searchAmongKeys(int count, int unitBytes) {
    EngineBatch batch = new EngineBatch();
    for (int unit = 0; unit < count; unit++) {
      batch.put(Family.WRITE, ByteBuffer.allocate(unitBytes).putInt(unit).array(), new byte[1]);
    }
    engine.write(batch);
    KeyUnits whole = new KeyUnits() {
      @Override
      public byte[] startOf(byte[] key) { return key; }

      @Override
      public byte[] endOf(byte[] start) { return UNITS.endOf(start); }

      @Override
      public byte[] record(byte[] start, byte[] name) { return UNITS.record(start, name); }

      @Override
      public KeyRange walkable() { return UNITS.walkable(); }

      @Override
      public byte[] outline(byte[] value) { return UNITS.outline(value); }

      @Override
      public byte[] possibleIn(KeyRange region) { return UNITS.possibleIn(region); }

      @Override
      public byte[] borderBetween(byte[] before, byte[] start) { return null; }
    };
    return new CutSearch(whole, CutSearch.Weight.BYTES);
  }

  @Test
  void aUnitStaysWholeHoweverManyPartsItHas() {
    put(1, 2, 10);
    put(2, 100, 10);
    put(3, 2, 10);
    List<byte[]> cuts = find(CutSearch.Weight.BYTES, 2);
    assertEquals(1, cuts.size());
    assertEquals(Integer.BYTES, cuts.getFirst().length);
    assertTrue(unit(cuts.getFirst()) == 2 || unit(cuts.getFirst()) == 3);
  }

  @Test
  void oneUnitIsNotCut() {
    put(7, 100, 10);
    assertEquals(List.of(), find(CutSearch.Weight.BYTES, 2));
    assertEquals(List.of(), CutSearch.find(engine, new KeyRange(new byte[]{9}, new byte[]{10}), UNITS,
        CutSearch.Weight.BYTES, 2));
  }

  @Test
  void aBorderThatIsNearIsPreferred() {
    for (int unit = 0; unit < 1_024; unit++) put(unit, 1, 10);
    byte[] cut = find(CutSearch.Weight.BYTES, 2).getFirst();
    assertEquals(512, unit(cut));
    assertEquals(3, cut.length, "the border, not the unit behind it");
    put(100, 200, 10);
    assertEquals(Integer.BYTES, find(CutSearch.Weight.BYTES, 2).getFirst().length, "none is near");
  }

  @Test
  void noCutLiesAtTheStartOfTheRange() {
    for (int unit = 0; unit < 4; unit++) put(unit, 1, 10);
    KeyRange range = new KeyRange(ByteBuffer.allocate(Integer.BYTES).putInt(2).array(), new byte[0]);
    List<byte[]> cuts = CutSearch.find(engine, range, UNITS, CutSearch.Weight.BYTES, 4);
    assertEquals(List.of(3), cuts.stream().map(CutSearchTest::unit).toList());
  }

  @Test
  void aBorderOutlivesTheThinningOfPlaces() {
    for (int unit = 1; unit < 3 * CutSearch.PLACES_MAX; unit++) put(unit, 1, 10);
    for (byte[] cut : find(CutSearch.Weight.UNITS, 6)) assertEquals(3, cut.length, "at " + unit(cut));
  }

  @Test
  void aNameIsPrintedWithoutQuotesOrControlCharactersInside() {
    assertEquals("\"a\\x22\\x5c\\x7f\\x0a\\x80\"", KeyUnits.printable(new byte[]{'a', '"', '\\', 0x7F, '\n', -128}));
  }

  @Test
  void placesThatAreAllBordersAreThinnedEvenly() {
    int units = 3 * CutSearch.PLACES_MAX;
    for (int unit = 0; unit < units; unit++) put(unit << Byte.SIZE, 1, 10);
    assertEquals(units / 2.0, unit(find(CutSearch.Weight.UNITS, 2).getFirst()) >> Byte.SIZE, 10.0);
  }

  @Test
  void aFewPlacesAreKeptHoweverLongTheirKeysAre() {
    EngineBatch batch = new EngineBatch();
    for (String letter : List.of("a", "b", "c", "d"))
      batch.put(Family.WRITE, bytes(letter.repeat(3 << 20)), new byte[1]);
    engine.write(batch);
    assertEquals(3, CutSearch.find(engine, KeyRange.ALL, new SingleKeys(), CutSearch.Weight.UNITS, 4).size());
  }
}
