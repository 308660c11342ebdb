package io.vertikv.proof.scale.load;

import io.vertikv.proof.wire.WireReply;
import io.vertikv.redis.type.KeyHash;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/** The port to which a client sends the keys of each slot. Immutable. */
public final class SlotPorts {
  private final int[] ports = new int[KeyHash.SLOTS];

  /** For a plain client, which sends all keys to one node. */
  public SlotPorts(int port) { Arrays.fill(ports, port); }

  /** For a cluster client, from the reply to CLUSTER SLOTS. Slots that the reply lacks go to the port that was asked. */
  public SlotPorts(int askedPort, WireReply clusterSlots) {
    this(askedPort);
    for (WireReply range : WireReply.items(clusterSlots)) {
      List<WireReply> fields = WireReply.items(range);
      int masterPort = (int) WireReply.number(WireReply.items(fields.get(2)).get(1));
      Arrays.fill(ports, (int) WireReply.number(fields.get(0)), (int) WireReply.number(fields.get(1)) + 1, masterPort);
    }
  }

  public static int slot(int key) { return KeyHash.slot(WrittenKeys.name(key).getBytes(StandardCharsets.UTF_8)); }

  int portOf(int key) { return ports[slot(key)]; }
}
