package io.vertikv.resp.pubsub;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.server.TaskLoop;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.GroupMessage;
import io.vertikv.store.rpc.Transport;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Some stores in one thread, each with one loop for all, and links that keep their order until they break. */
final class Stores {
  private final class Link implements Transport {
    private final long from;
    private final Set<ReplyTarget> open = new HashSet<>();

    Link(long from) { this.from = from; }

    @Override
    public void send(long store, GroupMessage message) { throw new UnsupportedOperationException(); }

    @Override
    public void request(long store, byte[] payload, long deadlineNanos, ReplyTarget reply) {
      requests++;
      open.add(reply);
      int mine = breaks;
      tasks.add(() -> {
        if (mine == breaks) arrive(store, payload, reply);
        else if (arrivesLate) late.add(() -> arrive(store, payload, reply));
      });
    }

    private void arrive(long store, byte[] payload, ReplyTarget reply) {
      if (paused.contains(store)) {
        held.add(() -> arrive(store, payload, reply));
        return;
      }
      if (deaf.contains(store)) {
        fail(reply);
        return;
      }
      all.get(store).cluster.asked(from, payload, answer -> tasks.add(() -> {
        if (open.remove(reply)) reply.answered(garbled.getOrDefault(store, answer));
      }));
    }

    private void fail(ReplyTarget reply) {
      if (open.remove(reply)) reply.failed(RequestFailure.LOST);
    }

    void breaks() { for (ReplyTarget each : List.copyOf(open)) fail(each); }

    @Override
    public void flush() {}
  }

  /** One life of a store. */
  final class Store {
    final long id;
    final Channels channels;
    final ClusterChannels cluster;
    final LoopChannels loop;
    private final Link link;

    Store(long id, Channels channels) {
      this.channels = channels;
      this.id = id;
      link = new Link(id);
      cluster = new ClusterChannels(channels, one, any -> link, ++lives);
      loop = new LoopChannels(channels, one, tasks::add);
    }

    long publish(ChannelKind kind, String channel, String text) {
      byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
      return loop.publish(new Publication(kind, Bytes.utf8(channel), new RespReply.Bulk(bytes, 0, bytes.length)), null);
    }
  }

  /** Writes down what it hears. */
  static final class Ear implements Subscriber {
    final List<String> heard = new ArrayList<>();

    @Override
    public void hear(Message message) {
      ByteBuf out = Unpooled.buffer();
      message.writeHead(2, out);
      out.writeBytes(message.body().slice());
      String[] lines = out.toString(StandardCharsets.UTF_8).split("\r\n");
      heard.add(lines[lines.length - 1]);
    }

    @Override
    public void hearOwn(Message message) { hear(message); }
  }

  private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
  /** What lies in the buffers of links that broke. */
  private final ArrayDeque<Runnable> late = new ArrayDeque<>();
  private final List<Runnable> held = new ArrayList<>();
  final Loop one = new TaskLoop(tasks, () -> 0, () -> 0);
  private final Map<Long, Store> all = new LinkedHashMap<>();
  /** These take no requests. */
  final Set<Long> deaf = new HashSet<>();
  /** What arrives in place of each answer of these stores. */
  final Map<Long, byte[]> garbled = new LinkedHashMap<>();
  /** These take their requests after {@link #resume}. */
  final Set<Long> paused = new HashSet<>();
  /** What was sent on a link that broke may come behind what is sent on the next one. */
  boolean arrivesLate;
  int requests;
  private int breaks;
  private long lives;

  Stores(int count) { this(Stream.generate(Channels::new).limit(count).toList()); }

  /** With the ids 1, 2 and so on. */
  Stores(List<Channels> nodes) {
    for (Channels each : nodes) all.put(all.size() + 1L, new Store(all.size() + 1L, each));
    look();
  }

  void resume() {
    paused.clear();
    tasks.addAll(held);
    held.clear();
    run();
  }

  /** The paused stores take the requests that have come so far, and no later ones. */
  void resumeBriefly() {
    Set<Long> slow = Set.copyOf(paused);
    paused.clear();
    held.forEach(Runnable::run);
    held.clear();
    paused.addAll(slow);
    run();
  }

  Store store(long id) { return all.get(id); }

  /** It begins anew, and knows nothing; its subscribers are gone. */
  Store restart(long id) {
    breakLinks();
    all.put(id, new Store(id, new Channels()));
    return store(id);
  }

  void breakLinks() {
    breaks++;
    for (Store each : all.values()) each.link.breaks();
  }

  /** What every store does once a second. */
  void look() {
    for (Store each : all.values())
      each.cluster.look(all.keySet().stream().filter(id -> id != each.id).toList());
    run();
  }

  /** Something comes out of an old link. */
  void arriveLate() {
    Runnable task = late.poll();
    if (task != null) task.run();
  }

  boolean step() {
    Runnable task = tasks.poll();
    if (task != null) task.run();
    return task != null;
  }

  void run() { while (step()) {} }
}
