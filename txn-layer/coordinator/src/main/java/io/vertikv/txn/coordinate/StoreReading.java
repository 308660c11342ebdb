package io.vertikv.txn.coordinate;

import io.vertikv.txn.Participant.ReadMark;
import io.vertikv.txn.action.ReadUnits;
import io.vertikv.txn.route.quiet.QuietReadRequest;
import java.util.ArrayList;
import java.util.List;

/** The parts of a {@link ReadPhase} that go to one store in one request, because that store probably leads their regions. */
final class StoreReading {
  /** @param mark as the phase began: a mark that is learned later proves nothing about that moment */
  record Part(long region, List<ReadUnits.Wanted> units, long keyBytes, ReadMark mark) {
    static Part of(long region, List<ReadUnits.Wanted> units, ReadMark mark) {
      long keyBytes = 0;
      for (ReadUnits.Wanted unit : units) keyBytes += unit.unit().length;
      return new Part(region, units, keyBytes, mark);
    }

    boolean fitsOneRequest() { return QuietReadRequest.fits(units.size(), keyBytes); }
  }

  private final long store;
  private final List<Part> parts = new ArrayList<>();
  private int keys;
  private long keyBytes;

  StoreReading(long store) { this.store = store; }

  long store() { return store; }

  /** In the order of the request. */
  List<Part> parts() { return parts; }

  int keys() { return keys; }

  boolean hasRoomFor(Part part) { return QuietReadRequest.fits(keys + part.units.size(), keyBytes + part.keyBytes); }

  void add(Part part) {
    parts.add(part);
    keys += part.units.size();
    keyBytes += part.keyBytes;
  }

  /** @param settings the number of the settings by which the keys were made */
  QuietReadRequest request(long settings) {
    List<QuietReadRequest.Part> asked = new ArrayList<>(parts.size());
    for (Part part : parts) {
      List<byte[]> units = new ArrayList<>(part.units.size());
      for (ReadUnits.Wanted unit : part.units) units.add(unit.unit());
      asked.add(new QuietReadRequest.Part(part.region, units));
    }
    return new QuietReadRequest(settings, asked);
  }
}
