package io.vertikv.server.admin;

import io.vertikv.placement.host.PlacementAnswer;
import io.vertikv.placement.host.PlacementClient;
import io.vertikv.placement.host.PlacementRequest;
import io.vertikv.server.admin.LocalGroups.Member;
import io.vertikv.server.core.NodeCore;
import io.vertikv.server.core.PlacementPeer;
import io.vertikv.server.core.StoreGroups;
import io.vertikv.server.core.StoreLinks;
import io.vertikv.server.core.StoreMembership;
import io.vertikv.store.group.GroupMembers;
import io.vertikv.store.group.GroupMembers.Progress;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.group.catchup.CatchUpProgress;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.store.rpc.RequestKind;
import io.vertikv.store.rpc.StoreAddress;
import io.vertikv.store.rpc.StoreRequests;
import io.vertikv.store.rpc.Transport;
import io.vertikv.txn.region.replica.RegionHost;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * What operators see of the cluster and may change, on the home loop. A change is asked for at any store; the step
 * is made at the group's leader, over the wire if need be, and the answer says how far it has come: {@link GroupMembers}.
 *
 * <pre>
 * request between stores   request kind u8 = ADMIN | JSON {"action": …, "store": …, "group": …}
 * answer                   JSON {"state": done | working | absent | refused, "text": …}
 * </pre>
 *
 * <p>Requests of this kind also carry the {@link NodeQuestions}. {@code absent} is a refusal for want of a store that may be on its way: a store that was just started is heard of by
 * the others, and connected with them, a little after it says that it is ready.
 */
public final class ClusterAdmin implements RequestDispatcher.RequestHandler {
  /** What may be asked for. */
  public enum Action {
    ADD_PEER, REMOVE_PEER, TRANSFER_LEADER;

    /** As operators write it: {@code add-peer}. */
    public String word() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    static Optional<Action> of(String word) {
      return Stream.of(values()).filter(each -> each.word().equals(word)).findFirst();
    }
  }

  private static final long ANSWER_NANOS = TimeUnit.SECONDS.toNanos(3);

  /**
   * What is known of the stores.
   *
   * @param reaches over a direct link, as Raft needs
   * @param canAsk directly or through a relay
   */
  public record Stores(String cluster, long clusterId, long self, Supplier<Map<Long, StoreAddress>> addresses,
      LongPredicate reaches, LongPredicate canAsk) {}

  private final Loop loop;
  private final Transport transport;
  private final StoreRequests requests;
  private final Stores stores;
  private final PlacementClient placement;
  private final Supplier<List<Member>> groups;
  private final NodeQuestions questions;
  private final LocalGroups local;
  private final ReplicaProgress replicas;

  /** @param groups those that have a replica here, in the order in which an operator's goal is sought */
  private ClusterAdmin(Loop loop, Transport transport, Stores stores, PlacementClient placement,
      Supplier<List<Member>> groups, Supplier<CatchUpProgress> catchUp) {
    this.placement = placement;
    this.loop = loop;
    this.transport = transport;
    requests = StoreRequests.within(ANSWER_NANOS, loop, transport);
    this.stores = stores;
    this.groups = groups;
    questions = new NodeQuestions(loop, transport, new NodeQuestions.Peers(stores.self,
        () -> stores.addresses.get().keySet(), stores.canAsk));
    local = new LocalGroups(loop, groups);
    replicas = new ReplicaProgress(questions, local, catchUp);
  }

  /** Creates the admin of a node, and registers it for the requests of other stores. */
  public static ClusterAdmin serve(NodeCore core) {
    StoreMembership member = core.store().ports().member();
    StoreLinks links = core.store().ports().links();
    Stores stores = new Stores(member.cluster(), member.identity().cluster(), member.store(), member.addresses(),
        links::reaches, links::canAsk);
    ClusterAdmin admin = new ClusterAdmin(links.home(), links.transport(links.home()), stores,
        core.placement().client(), () -> groupsOf(core), core::catchUp);
    core.store().handle(RequestKind.ADMIN, admin);
    return admin;
  }

  public NodeQuestions questions() { return questions; }

  private static List<Member> groupsOf(NodeCore core) {
    PlacementPeer placement = core.placementPeer();
    List<Member> all = new ArrayList<>(
        List.of(new Member("placement", core.loops().home().loop(), placement.group(), placement.members())));
    for (RegionHost.Hosted region : core.store().host().all()) {
      String name = region.id() == StoreGroups.FIRST_REGION ? "data" : "region " + region.id();
      all.add(new Member(name, region.loop(), region.group(), placement.membersOf(region)));
    }
    return all;
  }

  /** Any thread. */
  Future<JsonObject> status() {
    Promise<JsonObject> promise = Promise.promise();
    loop.execute(() -> local.inEach(ReplicaViews::of, all -> promise.complete(look(all))));
    return promise.future();
  }

  /**
   * The status with what all nodes know of their replicas. Any thread.
   *
   * @param limit of groups; those that are furthest behind are chosen
   * @param group only this one; 0: any
   */
  Future<JsonObject> statusOfAll(int limit, long group) {
    Promise<JsonObject> promise = Promise.promise();
    loop.execute(() -> replicas.gather(limit, group, found -> promise.complete(found.addTo(look(List.of())))));
    return promise.future();
  }

  /** Any thread; one step towards the goal in every group. */
  public Future<JsonObject> act(Action action, long store) {
    Promise<JsonObject> promise = Promise.promise();
    loop.execute(() -> agree(action, store, promise, () -> act(action, store, groups.get().iterator(), promise)));
    return promise.future();
  }

  /** Placement is told first, so that it does not undo what is done by hand. */
  private void agree(Action action, long store, Promise<JsonObject> promise, Runnable agreed) {
    String page = switch (action) {
      case ADD_PEER -> "stores/add";
      case REMOVE_PEER -> "stores/expel";
      case TRANSFER_LEADER -> "";
    };
    if (page.isEmpty()) {
      agreed.run();
      return;
    }
    local.inEach(member -> isKnown(member.group(), store), known -> {
      if (known.contains(true)) tellPlacement(page, store, promise, agreed);
      else agreed.run();
    });
  }

  private void tellPlacement(String page, long store, Promise<JsonObject> promise, Runnable agreed) {
    String question = new PlacementQuestion(true, page, Map.of("store", Long.toString(store))).text();
    placement.ask(new PlacementRequest.Question(question), ANSWER_NANOS / 1_000_000, said -> {
      switch (said) {
        case PlacementAnswer.Text(String text) when PlacementQuestion.Answer.of(text).status() == 409 -> promise
            .complete(answer("refused", PlacementQuestion.Answer.of(text).body().getString("error", "by placement")));
        case PlacementAnswer.Text(String text) when PlacementQuestion.Answer.of(text).status() == 503 ->
          promise.complete(answer("working", PlacementQuestion.Answer.of(text).body().getString("error")));
        case PlacementAnswer.NotNow(String why) -> promise.complete(answer("working", why));
        case PlacementAnswer.Text _, PlacementAnswer.Refused _, PlacementAnswer.Elsewhere _, PlacementAnswer.Done _,
            PlacementAnswer.OfStore _, PlacementAnswer.OfRegions _, PlacementAnswer.NameWanted _,
            PlacementAnswer.OnTimeline _, PlacementAnswer.OffTimeline _, PlacementAnswer.Routes _,
            PlacementAnswer.Leases _ ->
          agreed.run();
      }
    });
  }

  /** The first group that is not there yet makes the step. */
  private void act(Action action, long store, Iterator<Member> rest, Promise<JsonObject> promise) {
    if (!rest.hasNext()) {
      promise.complete(answer("done", "store " + store + ": " + action.word()));
      return;
    }
    Member member = rest.next();
    step(member, action, store, true, said -> {
      if (said.getString("state").equals("done")) act(action, store, rest, promise);
      else promise.complete(said.put("text", member.name() + ": " + said.getString("text")));
    });
  }

  /** @param mayAsk the leader, when it is elsewhere; who was asked for it asks nobody else */
  private void step(Member member, Action action, long store, boolean mayAsk, Consumer<JsonObject> then) {
    boolean deaf = store != stores.self && !stores.reaches.test(store);
    member.loop().execute(() -> {
      String absent = action == Action.ADD_PEER ? absent(member, store, deaf) : null;
      Progress progress = absent == null ? here(member, action, store) : null;
      loop.execute(() -> {
        if (absent != null) then.accept(answer("absent", absent));
        else if (progress instanceof Progress.Elsewhere(long leader) && leader != 0 && leader != stores.self && mayAsk)
          ask(leader, member, action, store, then);
        else then.accept(told(progress));
      });
    });
  }

  private Progress here(Member member, Action action, long store) {
    if (!isKnown(member.group(), store))
      return new Progress.Refused("there is no store " + store + " in this cluster: `vertikv ctl members` lists them");
    return switch (action) {
      case ADD_PEER -> member.members().add(store);
      case REMOVE_PEER -> member.members().remove(store);
      case TRANSFER_LEADER -> member.members().lead(store);
    };
  }

  /** Why a store cannot get a replica before it has come, or null; a learner that cannot be reached would be one more that is down. */
  private String absent(Member member, long store, boolean deaf) {
    if (!isKnown(member.group(), store)) return "there is no store " + store + " in this cluster: start it first";
    if (member.group().leads() && deaf && !member.members().includes(store) && !member.members().wasRemoved(store))
      return "store " + store + " is not connected to the leader, store " + stores.self
          + ": start it, or check its network";
    return null;
  }

  private boolean isKnown(RaftGroup group, long store) {
    return stores.addresses.get().containsKey(store) || store == stores.self
        || group.addresses().storeOfPeer().containsValue(store);
  }

  private void ask(long leader, Member member, Action action, long store, Consumer<JsonObject> then) {
    byte[] payload = NodeQuestions
        .request(JsonObject.of("action", action.name(), "store", store, "group", member.group().id()));
    requests.ask(leader, payload, ClusterAdmin::json).start(then,
        failure -> then.accept(answer("working", "the leader, store " + leader + ", did not answer: " + failure)));
  }

  /** Another store asks for a step of a group that leads here, or did a moment ago. */
  @Override
  public void asked(long fromStore, byte[] payload, Consumer<byte[]> answer) {
    Consumer<JsonObject> reply = said -> {
      answer.accept(said.encode().getBytes(StandardCharsets.UTF_8));
      transport.flush();
    };
    if (questions.answer(payload, reply)) return;
    Request request = Request.of(payload);
    Member member = request == null ? null : member(request.group);
    if (member == null) reply.accept(answer("refused", "store " + stores.self + " does not understand the request"));
    else step(member, request.action, request.store, false, reply);
  }

  private record Request(Action action, long store, long group) {
    /** Null: not one that this version knows. */
    static Request of(byte[] payload) {
      try {
        JsonObject json = new JsonObject(Buffer.buffer(payload).slice(1, payload.length));
        return new Request(Action.valueOf(json.getString("action", "")), json.getLong("store", 0L),
            json.getLong("group", 0L));
      } catch (DecodeException | ClassCastException | IllegalArgumentException unknown) {
        return null;
      }
    }
  }

  private Member member(long group) {
    for (Member each : groups.get()) if (each.group().id() == group) return each;
    return null;
  }

  private static JsonObject told(Progress progress) {
    return switch (progress) {
      case Progress.Done(String now) -> answer("done", now);
      case Progress.Working(String doing) -> answer("working", doing);
      case Progress.Refused(String why) -> answer("refused", why);
      case Progress.Elsewhere(long leader) ->
        answer("working", leader == 0 ? "no leader is known yet" : "store " + leader + " leads now");
    };
  }

  private static JsonObject answer(String state, String text) {
    return new JsonObject().put("state", state).put("text", text);
  }

  private static JsonObject json(byte[] answer) {
    try {
      return new JsonObject(Buffer.buffer(answer));
    } catch (DecodeException malformed) {
      return answer("working", "the answer of the leader's store is not understood");
    }
  }

  // ---- looking

  private JsonObject look(List<JsonObject> all) {
    JsonArray known = new JsonArray();
    stores.addresses.get().forEach((store, address) -> known.add(new JsonObject().put("store", store)
        .put("address", address.toString()).put("connected", store == stores.self || stores.reaches.test(store))));
    return new JsonObject().put("cluster", stores.cluster).put("clusterId", Long.toHexString(stores.clusterId))
        .put("store", stores.self).put("stores", known).put("groups", new JsonArray(all));
  }
}
