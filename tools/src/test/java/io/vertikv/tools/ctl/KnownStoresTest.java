package io.vertikv.tools.ctl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.vertx.core.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;

class KnownStoresTest {
  private final KnownStores stores = new KnownStores(List.of(store(1, "a", "serving"), store(2, "a", "removing"),
      store(3, "b", "removed"), store(4, "b", "removed"), store(5, "c", "serving"), store(6, "c", "down"),
      store(7, "", "serving")));

  @Test
  void aNameMeansTheStoreThatStaysOrElseTheLastThatHadIt() {
    assertEquals(List.of(1L, 4L, 2L), List.of(stores.id("a"), stores.id("b"), stores.id("2")));
  }

  @Test
  void aNameOfTwoMembersOrOfNoneIsRefused() {
    assertEquals("the stores 5, 6 have the name c: give the id",
        assertThrows(CtlFailed.class, () -> stores.matching("c")).getMessage());
    for (String unknown : List.of("d", "")) assertThrows(CtlFailed.class, () -> stores.id(unknown));
  }

  private static JsonObject store(long id, String name, String state) {
    return new JsonObject().put("store", id).put("name", name).put("state", state);
  }
}
