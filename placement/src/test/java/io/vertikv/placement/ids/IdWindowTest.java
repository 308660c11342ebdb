package io.vertikv.placement.ids;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IdWindowTest {
  private static RequestKey key(long number) { return new RequestKey(0, number); }

  @Test
  void theFirstIdIsAboveTheFounders() { assertEquals(101, IdWindow.EMPTY.with(key(1)).idOf(key(1))); }

  @Test
  void theSameKeyHasTheSameId() {
    IdWindow window = IdWindow.EMPTY.with(key(1)).with(key(2));
    assertEquals(window, window.with(key(1)));
    assertEquals(102, window.idOf(key(2)));
    assertEquals(0, window.idOf(key(3)));
  }

  @Test
  void theOldestKeysAreForgottenAndTheirIdsAreNot() {
    IdWindow window = IdWindow.EMPTY;
    for (int i = 0; i <= IdWindow.KEYS_MAX; i++) window = window.with(key(i));
    assertEquals(IdWindow.KEYS_MAX, window.grants().size());
    assertEquals(0, window.idOf(key(0)));
    assertEquals(102, window.idOf(key(1)));
    assertEquals(101 + IdWindow.KEYS_MAX + 1, window.with(key(0)).idOf(key(0)));
  }

  @Test
  void aKeyHasSixteenBytes() {
    assertEquals(new RequestKey(0, 7), RequestKey.of(new byte[]{0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 7}));
    assertThrows(IllegalArgumentException.class, () -> RequestKey.of(new byte[15]));
  }

  /** A window with such an id would give it out a second time, or give out that of a founder. */
  @ParameterizedTest
  @ValueSource(longs = {IdWindow.FIRST_ID - 1, IdWindow.FIRST_ID + 1})
  void aStoredWindowWithAnIdThatWasNeverGivenIsRefused(long id) {
    ByteWriter out = new ByteWriter();
    new IdWindow(IdWindow.FIRST_ID + 1, List.of(new IdWindow.Grant(key(1), id))).write(out);
    assertThrows(MalformedBytes.class, () -> IdWindow.read(new ByteReader(out.toByteArray())));
  }

  @Test
  void aWindowBelowTheFirstIdOrWithTooManyKeysIsRefused() {
    assertThrows(IllegalArgumentException.class, () -> new IdWindow(IdWindow.FIRST_ID - 1, List.of()));
    List<IdWindow.Grant> grants = Collections.nCopies(IdWindow.KEYS_MAX + 1, new IdWindow.Grant(key(1), 101));
    assertThrows(IllegalArgumentException.class, () -> new IdWindow(1_000, grants));
  }
}
