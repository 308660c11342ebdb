package io.vertikv.transfer.job;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.transfer.backup.BackupManifest;
import io.vertikv.transfer.backup.MomentFiles;
import java.util.List;

/**
 * What a node has finished of a unit of work.
 *
 * <pre>
 * store varint | ranges | bytes varint | keys varint | parts | found u8 | needs sized | losses varint | count varint | loss sized*
 * </pre>
 *
 * @param ranges    those that are done; a unit ends early when it has moved enough bytes
 * @param bytes     before compression
 * @param keys      that were loaded
 * @param parts     the files that were written
 * @param found     of a snapshot: a page was partial. Of a search for versions: there are some
 * @param needs     of a check: see {@link MomentFiles#checkForSum}
 * @param losses    how many things a loader has left out
 * @param firstLost names the first of those
 */
record UnitResult(long store, List<KeyRange> ranges, long bytes, long keys, List<BackupManifest.Part> parts,
    boolean found, Bytes needs, long losses, List<String> firstLost) {
  void writeTo(ByteWriter out) {
    KeyRange.writeList(ranges, out.varint(store));
    BackupManifest.Part.writeList(parts, out.varint(bytes).varint(keys));
    out.u8(found ? 1 : 0).sized(needs.array()).varint(losses).varint(firstLost.size());
    firstLost.forEach(out::text);
  }

  static UnitResult readFrom(ByteReader in) {
    return new UnitResult(in.varint(), KeyRange.readList(in), in.varint(), in.varint(),
        BackupManifest.Part.readList(in),
        in.u8() != 0, Bytes.of(in.sized()), in.varint(), in.list(in.count(), ByteReader::text));
  }
}
