package io.vertikv.txn.retention;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.placement.host.LeaderSighting;
import io.vertikv.placement.host.PlacementAnswer;
import io.vertikv.placement.host.PlacementClient;
import io.vertikv.placement.host.PlacementWire;
import io.vertikv.placement.lease.LeaseNotice;
import io.vertikv.store.rpc.GroupMessage;
import io.vertikv.store.rpc.Transport;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.store.version.Feature;
import io.vertikv.store.version.NodeVersion;
import io.vertikv.txn.lease.KnownLeases;
import io.vertikv.txn.region.VirtualRegionLoop;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A client on store 1, whose placement leader on store 2 answers when the test says so. */
class LeaseClientTest implements Transport {
  private final VirtualRegionLoop loop = new VirtualRegionLoop();
  private final KnownLeases known = new KnownLeases();
  private final List<ReplyTarget> requests = new ArrayList<>();

  @Override
  public void request(long store, byte[] payload, long deadlineNanos, ReplyTarget reply) { requests.add(reply); }

  @Override
  public void send(long store, GroupMessage message) { throw new AssertionError("a Raft message"); }

  @Override
  public void flush() {}

  private LeaseClient client(ClusterVersion version) {
    PlacementClient placement = new PlacementClient(loop, this,
        new PlacementClient.LeaderHints(1, () -> 2, () -> 0, new LeaderSighting()), null);
    return new LeaseClient(new LeaseClient.Environment(loop, version, placement, 1_000), known, null);
  }

  @Test
  void aStoreThatHearsOfTheRecordBeforeItsVersionAsksForTheRecord() {
    LeaseClient client = client(ClusterVersion.atFloor(new NodeVersion("", Feature.NEWEST)));
    client.everySecond();
    assertEquals(0, requests.size());
    known.hear(new LeaseNotice(5, 1));
    client.everySecond();
    assertEquals(1, requests.size());
  }

  @Test
  void theRecordIsAskedForAgainAfterAnAnswerThatDoesNotHoldIt() {
    LeaseClient client = client(ClusterVersion.newest());
    client.everySecond();
    client.everySecond();
    assertEquals(1, requests.size());
    requests.getFirst().answered(PlacementWire.encode(new PlacementAnswer.Refused("an unknown request")));
    client.everySecond();
    assertEquals(2, requests.size());
  }
}
