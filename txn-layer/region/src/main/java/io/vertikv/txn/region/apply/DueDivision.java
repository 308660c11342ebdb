package io.vertikv.txn.region.apply;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.txn.region.RegionLogEntry;
import java.util.NavigableSet;

/**
 * The entry by which some of a region's reminders move to where the children of a split will need them ({@link DueIndex}). There are as many of
 * them as it takes. One that was made for another version of the region is nothing.
 *
 * <pre>
 * version u8 = 0x41 | region's version u64 | reminders varint                | first keys varint, sized*
 * version u8 = 0x42 | region's version u64 | reminders varint | bytes varint | first keys varint, sized*
 * </pre>
 *
 * @param most is looked at
 * @param at   where partitions shall begin, the region's own start apart
 */
public record DueDivision(long regionVersion, Portion most, NavigableSet<Bytes> at) {
  /** So many reminders and so many bytes of them, but always one. */
  public record Portion(int reminders, long bytes) {
    static final Portion ALL = counted(Integer.MAX_VALUE);

    /** However long they are: all that programs of cluster version 1 understand. */
    public static Portion counted(int reminders) {
      return new Portion(reminders, Long.MAX_VALUE);
    }

    boolean isWeighed() { return bytes != Long.MAX_VALUE; }
  }

  public byte[] encode() {
    int code = most.isWeighed() ? RegionLogEntry.WEIGHED_DIVISION : RegionLogEntry.COUNTED_DIVISION;
    ByteWriter out = new ByteWriter(64).u8(code).u64(regionVersion);
    out.varint(most.reminders());
    if (most.isWeighed()) out.varint(most.bytes());
    DuePartitions.encode(at, out);
    return out.toByteArray();
  }

  static DueDivision decode(byte[] bytes) {
    ByteReader in = new ByteReader(bytes);
    int version = in.u8();
    boolean weighed = version == RegionLogEntry.WEIGHED_DIVISION;
    if (!weighed && version != RegionLogEntry.COUNTED_DIVISION)
      throw new MalformedBytes("division of reminders of version " + version);
    DueDivision read = new DueDivision(in.u64(),
        new Portion((int) in.varint(), weighed ? in.varint() : Long.MAX_VALUE), DuePartitions.firstKeys(in));
    in.expectEnd();
    return read;
  }
}
