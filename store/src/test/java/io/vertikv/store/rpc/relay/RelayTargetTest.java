package io.vertikv.store.rpc.relay;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.store.rpc.RequestKind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class RelayTargetTest {
  @Test
  void onlyAWellFormedRequestOfARelayableKindReachesItsHandler() {
    RequestDispatcher handlers = new RequestDispatcher();
    List<RequestKind> asked = new ArrayList<>();
    for (RequestKind kind : RequestKind.values()) handlers.place(kind, (_, _, _) -> asked.add(kind));
    RelayTarget target = new RelayTarget(handlers, _ -> {});
    byte[] relayable = RelayWire.delivery(1, new byte[]{(byte) RequestKind.CREATE_PEER.code()});
    target.asked(2, Arrays.copyOf(relayable, 5), _ -> {});
    target.asked(2, RelayWire.delivery(1, new byte[]{(byte) RequestKind.SNAPSHOT.code()}), _ -> {});
    target.asked(2, relayable, _ -> {});
    assertEquals(List.of(RequestKind.CREATE_PEER), asked);
  }
}
