package io.vertikv.search.series;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.vertikv.redis.series.Label;
import io.vertikv.redis.type.Slice;
import io.vertikv.search.aggregate.DividedIndex;
import io.vertikv.search.label.LabelIndex;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class FoundSeriesTest {
  @Test
  void theBytesOfAPartArePinned() {
    PartSamples samples = new PartSamples(_ -> {});
    samples.add(5, 2);
    samples.add(6, -0.0);
    Label label = new Label(Slice.of(new byte[]{'l'}), Slice.of(new byte[]{'v'}));
    ByteWriter out = new FoundSeries(new byte[]{'a'}, null, List.of(label), samples.encoded())
        .writeTo(new ByteWriter());
    byte[] part = FoundSeries.needing(new byte[]{'b'}, new byte[]{'c'}).writeTo(out).finish();

    assertEquals("0161 00 01 016c 0176 04 0502 0301 0162 01 0163".replace(" ", ""), HexFormat.of().formatHex(part));
    ByteWriter again = new ByteWriter();
    for (ByteReader in = new ByteReader(part); in.remaining() > 0;) FoundSeries.readFrom(in).writeTo(again);
    assertArrayEquals(part, again.finish());
    assertThrows(MalformedBytes.class, () -> FoundSeries.readFrom(new ByteReader(new byte[]{0, 3})));
  }

  @Test
  void theBytesOfReducedGroupsArePinned() {
    String groups = "01 0176 02 05 01 02 03 00".replace(" ", "");
    SeriesQuery query = SeriesQuery.of(DividedIndex.args("TS.MRANGE - + FILTER l=v GROUPBY l REDUCE sum"));
    ReducedGroups reduced = new ReducedGroups(query, DividedIndex.ofLabels().budget());
    reduced.addFrom(new ByteReader(HexFormat.of().parseHex(groups)));
    ByteWriter out = new ByteWriter();
    reduced.writeTo(FoundSeries.beginGroups(out), () -> {});
    assertEquals("0002" + groups, HexFormat.of().formatHex(out.finish()));
  }

  @Test
  void theIdOfAnIndexOfLabelsIsPinned() { assertEquals(0x8000_0000_0000_0003L, LabelIndex.id(3)); }
}
