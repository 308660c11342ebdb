package io.vertikv.server.admin;

import io.vertikv.store.loop.Loop;
import io.vertikv.store.loop.LoopPromise;
import io.vertikv.store.rpc.RequestKind;
import io.vertikv.store.rpc.StoreRequests;
import io.vertikv.store.rpc.Transport;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Asks all nodes, this one included, what each knows by itself. That needs no leader and no quorum. Only for the home loop.
 *
 * <pre>
 * request   request kind u8 = ADMIN | JSON {"topic": …, "question": {…}}
 * answer    JSON {"answer": {…}}; anything else: the node does not know the topic
 * </pre>
 *
 * <p>Readers ignore fields that they do not know and have defaults for those that are absent, so fields can be added in any release.
 */
public final class NodeQuestions {
  public static final long PATIENCE_MILLIS = 1_500;

  /** Answers one kind of question, once, on the home loop. */
  @FunctionalInterface
  public interface Topic {
    void asked(JsonObject question, Consumer<JsonObject> answer);
  }

  public record Peers(long self, Supplier<Set<Long>> stores, LongPredicate reaches) {}

  /** Why a node's answer is missing. */
  public enum Absence {
    NOT_CONNECTED("is not connected"), SILENT("did not answer in time"), OLDER("runs an older release");

    private final String text;

    Absence(String text) { this.text = text; }
  }

  /** By store. The maps and the answers must not be changed. */
  public record Answers(SortedMap<Long, JsonObject> given, SortedMap<Long, Absence> missing) {
    public JsonArray missingJson() {
      JsonArray all = new JsonArray();
      missing.forEach((store, why) -> all.add(JsonObject.of("store", store, "why", why.text)));
      return all;
    }
  }

  private final Loop loop;
  private final Transport transport;
  private final Peers peers;
  private final Map<String, Topic> topics = new HashMap<>();
  /** They let the last question time out. They are still asked, but not waited for until they answer again. */
  private final Set<Long> silent = new HashSet<>();

  public NodeQuestions(Loop loop, Transport transport, Peers peers) {
    this.loop = loop;
    this.transport = transport;
    this.peers = peers;
  }

  /** Before the node starts. */
  public void serve(String name, Topic topic) { topics.put(name, topic); }

  /** {@code then} is called once, within {@link #PATIENCE_MILLIS}, perhaps before this returns. */
  public void askAll(String topic, JsonObject question, Consumer<Answers> then) {
    askAllBut(Set.of(), topic, question, then);
  }

  /** The other stores of the cluster that are connected. */
  public Set<Long> connected() {
    return peers.stores.get().stream().filter(store -> store != peers.self && peers.reaches.test(store))
        .collect(Collectors.toSet());
  }

  /** As {@link #askAll}. The skipped stores are neither among the given answers nor among the missing ones. */
  public void askAllBut(Set<Long> skipped, String topic, JsonObject question, Consumer<Answers> then) {
    Set<Long> others = new TreeSet<>(peers.stores.get());
    others.remove(peers.self);
    silent.retainAll(others);
    others.removeAll(skipped);
    // This node comes last, so that the requests have left before it works on its own answer.
    List<Long> stores = Stream.concat(others.stream(), Stream.of(peers.self)).toList();
    gather(stores, then, store -> {
      if (store != peers.self)
        return askOther(store, request(topic, question), !silent.contains(store), PATIENCE_MILLIS);
      if (!others.isEmpty()) transport.flush();
      return askSelf(topic, question);
    });
  }

  /** Asks one store, which may be this one. Another store is given the time even if it was silent before. */
  public void ask(long store, String topic, long patienceMillis, Consumer<Answers> then) {
    if (store == peers.self) {
      gather(List.of(store), then, _ -> askSelf(topic, new JsonObject()));
    } else if (!peers.stores.get().contains(store)) {
      gather(List.of(store), then, _ -> LoopPromise.failure(Absence.NOT_CONNECTED));
    } else {
      gather(List.of(store), then, _ -> askOther(store, request(topic, new JsonObject()), true, patienceMillis));
      transport.flush();
    }
  }

  private static void gather(List<Long> stores, Consumer<Answers> then,
      Function<Long, LoopPromise<JsonObject, Absence>> ask) {
    LoopPromise.all(stores, ask, (given, missing) -> then.accept(new Answers(given, missing)));
  }

  private LoopPromise<JsonObject, Absence> askSelf(String topic, JsonObject question) {
    return (answered, _) -> topics.get(topic).asked(question, answered);
  }

  private LoopPromise<JsonObject, Absence> askOther(long store, byte[] request, boolean awaited, long patienceMillis) {
    if (!peers.reaches.test(store)) return LoopPromise.failure(Absence.NOT_CONNECTED);
    return (answered, missed) -> send(store, request, awaited, patienceMillis, answered, missed);
  }

  private static byte[] request(String topic, JsonObject question) {
    return request(JsonObject.of("topic", topic, "question", question));
  }

  static byte[] request(JsonObject body) {
    return Buffer.buffer().appendByte((byte) RequestKind.ADMIN.code()).appendString(body.encode()).getBytes();
  }

  private void send(long store, byte[] request, boolean awaited, long patienceMillis, Consumer<JsonObject> answered,
      Consumer<Absence> missed) {
    if (!awaited) missed.accept(Absence.SILENT);
    StoreRequests requests = StoreRequests.within(TimeUnit.MILLISECONDS.toNanos(patienceMillis), loop, transport);
    requests.queue(store, request, StoreRequests.AS_BYTES).start(payload -> {
      silent.remove(store);
      if (!awaited) return;
      if (parsed(Buffer.buffer(payload)).getValue("answer") instanceof JsonObject answer) answered.accept(answer);
      else missed.accept(Absence.OLDER);
    }, failure -> {
      boolean late = failure == Transport.RequestFailure.DEADLINE;
      if (late) silent.add(store);
      if (awaited) missed.accept(late ? Absence.SILENT : Absence.NOT_CONNECTED);
    });
  }

  /** False: the request is no question on a topic that this node knows, and nothing was done. */
  boolean answer(byte[] request, Consumer<JsonObject> reply) {
    JsonObject json = parsed(Buffer.buffer(request).slice(1, request.length));
    Topic topic = json.getValue("topic") instanceof String name ? topics.get(name) : null;
    if (topic == null || !(json.getValue("question") instanceof JsonObject question)) return false;
    topic.asked(question, answer -> reply.accept(JsonObject.of("answer", answer)));
    return true;
  }

  /** Empty if it is no JSON object. */
  static JsonObject parsed(Buffer bytes) {
    try {
      return new JsonObject(bytes);
    } catch (DecodeException malformed) {
      return new JsonObject();
    }
  }

  /** The objects in an array of an answer; none if the field is absent. */
  public static List<JsonObject> objects(JsonObject answer, String field) {
    JsonArray array = answer.getJsonArray(field, new JsonArray());
    return IntStream.range(0, array.size()).mapToObj(array::getJsonObject).toList();
  }
}
