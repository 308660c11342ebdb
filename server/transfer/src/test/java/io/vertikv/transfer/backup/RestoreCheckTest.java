package io.vertikv.transfer.backup;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Whether a cluster has room for a backup. */
class RestoreCheckTest {
  private static JsonObject store(String state, long available, long used) {
    return JsonObject.of("gateway", false, "state", state, "disk", JsonObject.of("available", available, "used", used));
  }

  @Test
  void eachReplicaNeedsRoomOnAStoreOfItsOwn() {
    JsonObject large = store("serving", 1_000, 0);
    assertTrue(RestoreCheck.lackOfDisk(List.of(large, large, store("serving", 40, 60)), 3, 100).isEmpty());
    assertTrue(RestoreCheck.lackOfDisk(List.of(large, large, store("serving", 40, 59)), 3, 100).isPresent());
    assertTrue(RestoreCheck.lackOfDisk(List.of(large), 3, 100).isEmpty());
    assertTrue(
        RestoreCheck.lackOfDisk(List.of(store("removed", 1_000, 0), store("serving", 1, 0)), 1, 100).isPresent());
  }

  @Test
  void aGatewayHasNoRoomAndAStoreThatHasNotToldItsDiskMayHave() {
    JsonObject small = store("serving", 1, 0);
    assertTrue(
        RestoreCheck.lackOfDisk(List.of(small, store("serving", 1_000, 0).put("gateway", true)), 1, 100).isPresent());
    assertTrue(RestoreCheck.lackOfDisk(List.of(small, store("serving", 0, 0).putNull("disk")), 1, 100).isEmpty());
  }

  @Test
  void noListedStoreIsNoProofOfAFullDisk() { assertTrue(RestoreCheck.lackOfDisk(List.of(), 3, 100).isEmpty()); }
}
