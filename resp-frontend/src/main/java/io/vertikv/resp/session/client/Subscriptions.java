package io.vertikv.resp.session.client;

import io.vertikv.resp.pubsub.ChannelKind;
import io.vertikv.resp.pubsub.LoopChannels;
import io.vertikv.resp.pubsub.Subscriber;
import io.vertikv.store.bytes.Bytes;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** What one connection has subscribed to, in the order in which it did. */
public final class Subscriptions {
  /** Bytes that a subscription takes beside its name: in two sets, and with its share of what loops and stores know of it. */
  private static final int OVERHEAD = 256;

  private final LoopChannels channels;
  private final Subscriber subscriber;
  private final List<Set<Bytes>> byKind = new ArrayList<>();
  private long bytes;

  public Subscriptions(LoopChannels channels, Subscriber subscriber) {
    this.channels = channels;
    this.subscriber = subscriber;
    for (int i = 0; i < ChannelKind.values().length; i++) byKind.add(new LinkedHashSet<>());
  }

  private Set<Bytes> of(ChannelKind kind) { return byKind.get(kind.ordinal()); }

  /** What subscribing takes. */
  public static long bytesOf(int nameLength) {
    return nameLength + OVERHEAD;
  }

  public void add(ChannelKind kind, Bytes name) {
    if (!of(kind).add(name)) return;
    count(bytesOf(name.length()));
    channels.subscribe(kind, name, subscriber);
  }

  public void remove(ChannelKind kind, Bytes name) {
    if (!of(kind).remove(name)) return;
    count(-bytesOf(name.length()));
    channels.unsubscribe(kind, name, subscriber);
  }

  private void count(long change) {
    bytes += change;
    channels.channels().bytes(change);
  }

  /** A copy. */
  public List<Bytes> all(ChannelKind kind) {
    return List.copyOf(of(kind));
  }

  int count(ChannelKind kind) { return of(kind).size(); }

  /** The number that the client is told with each change: shard channels count for themselves, the others together. */
  public int told(ChannelKind kind) {
    return kind == ChannelKind.SHARD ? count(kind) : count(ChannelKind.CHANNEL) + count(ChannelKind.PATTERN);
  }

  public boolean isEmpty() {
    for (Set<Bytes> each : byKind) if (!each.isEmpty()) return false;
    return true;
  }

  /** What all of them take in memory. */
  public long bytes() {
    return bytes;
  }

  public void clear() {
    for (ChannelKind kind : ChannelKind.values()) for (Bytes each : all(kind)) remove(kind, each);
  }
}
