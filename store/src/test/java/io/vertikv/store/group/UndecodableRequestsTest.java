package io.vertikv.store.group;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.group.member.CreatePeer;
import io.vertikv.store.region.RegionRecord;
import io.vertikv.store.rpc.RequestDispatcher.RequestHandler;
import io.vertikv.store.rpc.RequestKind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A request about peers that is too short or too long has no effect and gets no answer, and the next one is served. */
class UndecodableRequestsTest implements RemovalNotices.Retirement {
  private final GroupCluster cluster = new GroupCluster();
  private final GroupCluster.Store store = cluster.store(3);
  private final List<String> effects = new ArrayList<>();

  @Override
  public void retire(RaftGroup group, Runnable buried) { effects.add("retired " + group.peer()); }

  @Override
  public void exclude(long group, long peer, Runnable noted) { effects.add("excluded " + peer); }

  private void askInAllLengths(RequestHandler handler, byte[] request) {
    for (int length = 1; length < request.length; length++) ask(handler, Arrays.copyOf(request, length));
    ask(handler, Arrays.copyOf(request, request.length + 1));
    assertEquals(List.of(), effects);
    ask(handler, request);
  }

  private void ask(RequestHandler handler, byte[] payload) { handler.asked(1, payload, _ -> effects.add("answered")); }

  @Test
  void onlyAWholeNoticeRetiresAReplica() {
    askInAllLengths(new RemovalNotices(cluster.loop, store, store.groups, this),
        new ByteWriter().u8(RequestKind.DEPARTURE.code()).u8(1).u64(GroupCluster.GROUP).u64(3).toByteArray());
    assertEquals(List.of("retired 3"), effects);
  }

  @Test
  void onlyAWholeRequestCreatesAPeer() {
    NewPeers peers = new NewPeers(new NewPeers.Environment(cluster.loop, store, store.groups), _ -> null,
        (request, _) -> effects.add("created " + request.peer()));
    askInAllLengths(peers, new CreatePeer(7, 300, new RegionRecord(KeyRange.ALL, GroupCluster.EPOCH)).encode());
    assertEquals(List.of("created 300"), effects);
  }
}
