package io.vertikv.proof.sim.node;

import io.vertikv.proof.sim.SimCluster;
import io.vertikv.resp.acl.Access;
import io.vertikv.resp.acl.SharedUsers;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.store.rpc.Transport;
import io.vertikv.txn.region.RegionGateway;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;

/** The users of one incarnation of a store, kept as they ship; their copy lies on its machine. */
final class SimUsers {
  private static final int WRITE_MICROS_MAX = 20_000;

  private final SimLoop loop;
  private final SharedUsers users;

  /** @param loop the front end's, with its transport and its router */
  SimUsers(SimStore store, SimCluster cluster, SimLoop loop, Access access, RegionGateway router, Transport transport,
      RandomGenerator random) {
    this.loop = loop;
    SimNode node = cluster.node(store.id());
    SharedUsers.Copy copy = (table, written) -> cluster.time().after(random.nextLong(WRITE_MICROS_MAX) * 1_000,
        () -> loop.execute(() -> {
          if (!cluster.mutation().keepsFirstUsers() || Arrays.equals(node.users(), SharedUsers.none()))
            node.keepUsers(table);
          written.run();
        }));
    users = new SharedUsers(access, loop, router, transport, copy, node.users());
    loop.execute(() -> users.start(() -> {}));
  }

  /** Other stores ask on the regions' loop. */
  RequestDispatcher.RequestHandler handler(SimStore store) {
    return (from, payload, answer) -> loop
        .execute(() -> users.asked(from, payload, bytes -> store.loop().execute(() -> {
          answer.accept(bytes);
          store.transport().flush();
        })));
  }

  void look(List<Long> others) { loop.execute(() -> users.look(others)); }
}
