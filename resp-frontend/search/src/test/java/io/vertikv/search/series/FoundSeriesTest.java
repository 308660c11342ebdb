package io.vertikv.search.series;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.vertikv.redis.series.Label;
import io.vertikv.redis.type.Slice;
import io.vertikv.search.label.LabelIndex;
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
    FoundSeries.readAll(List.of(part), found -> found.writeTo(again));
    assertArrayEquals(part, again.finish());
    assertThrows(MalformedBytes.class, () -> FoundSeries.readAll(List.of(new byte[]{0, 2}), _ -> {}));
  }

  @Test
  void theIdOfAnIndexOfLabelsIsPinned() { assertEquals(0x8000_0000_0000_0003L, LabelIndex.id(3)); }
}
