package io.vertikv.txn.route.quiet;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.txn.action.QuietRows;
import io.vertikv.txn.region.VirtualRegionLoop;
import io.vertikv.txn.route.LocalReplica;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class QuietReadWireTest {
  private static final byte[] KEY = {'k'};
  private static final QuietReadRequest REQUEST = new QuietReadRequest(7,
      List.of(new QuietReadRequest.Part(5, List.of(KEY)), new QuietReadRequest.Part(9, List.of(KEY, KEY))));
  private static final QuietReadResponse.Part SECOND = new QuietReadResponse.Part(1,
      new QuietRows(2, 3, List.of(new QuietRows.Row(new byte[]{'v'}, 4), new QuietRows.Row(null, 0))));

  @Test
  void theBytesAreThoseOfClusterVersion23() {
    byte[] request = REQUEST.encode();
    assertEquals("360107020501016b0902016b016b", HexFormat.of().formatHex(request));
    assertArrayEquals(request, QuietReadRequest.decode(request).encode());
    assertEquals(5, QuietReadRequest.firstRegion(request));

    byte[] response = new QuietReadResponse(List.of(SECOND)).encode();
    assertEquals("010101" + "0000000000000002" + "03" + "0000000000000004010176" + "000000000000000000",
        HexFormat.of().formatHex(response));
    assertArrayEquals(response, QuietReadResponse.decode(response, REQUEST).encode());
  }

  @Test
  void messagesThatAreCutShortAreRefused() {
    byte[] request = REQUEST.encode();
    for (int length = 0; length < request.length; length++) {
      byte[] cut = Arrays.copyOf(request, length);
      assertThrows(MalformedBytes.class, () -> QuietReadRequest.decode(cut));
    }
    byte[] response = new QuietReadResponse(List.of(SECOND)).encode();
    for (int length = 0; length < response.length; length++) {
      byte[] cut = Arrays.copyOf(response, length);
      assertThrows(MalformedBytes.class, () -> QuietReadResponse.decode(cut, REQUEST));
    }
  }

  @Test
  void aRequestWithoutKeysOrWithTooManyIsRefused() {
    QuietReadRequest.Part full = new QuietReadRequest.Part(5, Collections.nCopies(QuietReadRequest.KEYS_MAX, KEY));
    for (List<QuietReadRequest.Part> parts : List.of(List.<QuietReadRequest.Part>of(),
        List.of(new QuietReadRequest.Part(5, List.of())), List.of(full, REQUEST.parts().getFirst()))) {
      byte[] request = new QuietReadRequest(0, parts).encode();
      assertThrows(MalformedBytes.class, () -> QuietReadRequest.decode(request));
    }
  }

  @Test
  void aRequestWithTooManyBytesOfKeysIsRefused() {
    QuietReadRequest.Part full = new QuietReadRequest.Part(5, List.of(new byte[QuietReadRequest.KEY_BYTES_MAX]));
    assertEquals(1, QuietReadRequest.decode(new QuietReadRequest(0, List.of(full)).encode()).parts().size());
    byte[] request = new QuietReadRequest(0, List.of(full, REQUEST.parts().getFirst())).encode();
    assertThrows(MalformedBytes.class, () -> QuietReadRequest.decode(request));
  }

  @Test
  void aResponseWithAPartTwiceOrWithAnUnknownPartIsRefused() {
    for (List<QuietReadResponse.Part> parts : List.of(List.of(SECOND, SECOND),
        List.of(new QuietReadResponse.Part(2, SECOND.found())))) {
      byte[] response = new QuietReadResponse(parts).encode();
      assertThrows(MalformedBytes.class, () -> QuietReadResponse.decode(response, REQUEST));
    }
  }

  @Test
  void aPartWithTooManyKeysIsRefused() {
    QuietReadRequest.Part part = new QuietReadRequest.Part(5, Collections.nCopies(QuietReadRequest.KEYS_MAX + 1, KEY));
    byte[] request = new QuietReadRequest(0, List.of(part)).encode();
    assertThrows(MalformedBytes.class, () -> QuietReadRequest.decode(request));
  }

  @Test
  void aRegionWithoutAReplicaOrWithoutSharedRowsIsLeftOutOfTheAnswer() {
    LocalReplica bare = new LocalReplica(2, 1, null, null, null, null, null);
    QuietReadServer server = new QuietReadServer(new VirtualRegionLoop(), null, id -> id == 2 ? bare : null, null);
    List<byte[]> keys = List.of(new byte[]{'a'});
    QuietReadRequest request = new QuietReadRequest(0,
        List.of(new QuietReadRequest.Part(2, keys), new QuietReadRequest.Part(3, keys)));
    assertEquals(List.of(), server.read(request).parts());
  }
}
