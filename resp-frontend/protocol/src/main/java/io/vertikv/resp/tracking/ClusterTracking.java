package io.vertikv.resp.tracking;

import io.vertikv.resp.tracking.TrackingWire.Continuity;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.store.rpc.RequestKind;
import io.vertikv.store.rpc.Transport;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.LongPredicate;

/**
 * Client-side caching over all stores: any store may change a key, as its region's leader or as a coordinator. A store whose clients cache
 * keys becomes a listener of all others ({@link ChangeReceiver}), and subscribes to each key that they read ({@link KeySubscriber}) at the
 * key's {@link KeyDirectory}. The store that changes a key reports to that directory ({@link ChangeRouter}), which forwards the change to
 * the readers ({@link ChangeSender}). What got lost is noticed: by who has sent it, and told with the next answer; or because there is
 * none.
 *
 * <p>So a write that was acknowledged is hidden by what a client has cached for {@link #HIDDEN_MILLIS_MAX} at most, whatever happens between.
 */
public final class ClusterTracking implements RequestDispatcher.RequestHandler {
  /**
   * A lost message: a second each for the way to the directory and from there, for this store's next request and for its answer; the rest
   * for busy machines.
   */
  public static final long HIDDEN_MILLIS_MAX = 5_000;

  /** Long enough for every store that listens to ask this one, and then the coordinator or directory. */
  private static final long REPORTER_NANOS = 3_000_000_000L;

  private final Tracking node;
  private final Loop home;
  private final Transport transport;
  private final long self;
  private final long life;
  private final LongPredicate reaches;
  private final ChangeReceiver heard;
  private final ChangeSender told;
  private final KeyDirectory directory;
  private final KeySubscriber subscriber;
  private final ChangeRouter router;
  private final ChangeQueue changes;
  /** The stores that have had to report changes for this one since the last look, and when the earlier ones had. */
  private final Set<Long> newReporters = ConcurrentHashMap.newKeySet();
  private final Map<Long, Long> reportersSeenNanos = new HashMap<>();
  private Collection<Long> members = List.of();
  private volatile Directories directories = Directories.NONE;
  private volatile boolean asked;
  /** Nobody tracks before the others are known who are to tell: what he has cached by then would be invalid a moment later. */
  private volatile boolean ready;

  /**
   * @param home      takes the requests of other stores
   * @param transport of the same loop
   * @param life      of this store: another one after each start
   * @param reaches   whether there is a connection with a store
   */
  public ClusterTracking(Tracking node, Loop home, Transport transport, long self, long life, LongPredicate reaches) {
    this.node = node;
    this.home = home;
    this.transport = transport;
    this.self = self;
    this.life = life;
    this.reaches = store -> reaches.test(store) || newReporters.contains(store)
        || reportersSeenNanos.containsKey(store);
    heard = new ChangeReceiver(home, transport, life, this.reaches, () -> node.tellHere(ChangedKeys.PERHAPS));
    told = new ChangeSender(home, transport, self);
    directory = new KeyDirectory(home, node.figures(), this::forward);
    subscriber = new KeySubscriber(home, transport, self, directory, heard::isLost);
    router = new ChangeRouter(home, transport, self, told, directory, store -> {
      boolean reached = reaches.test(store);
      if (reached) reliesOn(store);
      return reached;
    });
    changes = new ChangeQueue(home, router::route);
    node.spread(this, () -> ready);
  }

  /**
   * About once a second, on the home loop.
   *
   * @param hasDirectories the cluster's version has key directories; without them every listener gets every change
   */
  public void look(Collection<Long> others, boolean hasDirectories) {
    members = others;
    if (hasDirectories) use(Directories.of(self, others));
    long nowNanos = home.nanoTime();
    for (long store : others) if (newReporters.remove(store)) reportersSeenNanos.put(store, nowNanos);
    reportersSeenNanos.values().removeIf(seenNanos -> nowNanos - seenNanos > REPORTER_NANOS);
    ready = true;
    told.look(others);
    listen();
    if (!node.isInUse()) directory.clear();
    node.shrink();
    heard.listenTo(directories, node.figures().allPrefixes());
    heard.look(others, node.figures().clients() > 0);
  }

  /** When a store joins or leaves, keys get other directories, which do not know their readers. */
  private void use(Directories current) {
    if (current.equals(directories)) return;
    subscriber.use(current);
    router.use(current);
    told.use(current);
    directories = current;
    node.tellHere(ChangedKeys.PERHAPS);
  }

  /** Any thread. */
  boolean hasDirectories() { return directories.exist(); }

  /** The clock of {@link KeySubscriber.Read}. Any thread. */
  long nanoTime() { return home.nanoTime(); }

  KeySubscriber subscriber() { return subscriber; }

  private void forward(long store, Invalidation invalidation) {
    if (store == self) node.tellHere(invalidation);
    else told.send(store, invalidation);
  }

  /** There is a new connection with the store; on the home loop. */
  public void connected(long store) {
    heard.connected(store);
  }

  /**
   * The store must report changes for this one, as the coordinator of a transaction that has written here, or as a directory. So it must
   * count as reachable for a while, however short its connection was. Listeners then invalidate everything if it does not answer them. Any
   * thread.
   */
  void reliesOn(long store) { newReporters.add(store); }

  void announce(Loop loop, Runnable then) {
    home.execute(() -> {
      heard.listenTo(directories, node.figures().allPrefixes());
      heard.announce(loop, then);
    });
  }

  /** Other stores want to hear what is changed here. */
  boolean isAsked() { return asked; }

  private void listen() {
    if (asked == !told.isEmpty()) return;
    asked = !told.isEmpty();
    node.listen();
  }

  void tell(Invalidation change) {
    if (asked) changes.add(change);
  }

  @Override
  public void asked(long fromStore, byte[] payload, Consumer<byte[]> answer) {
    if (RequestKind.of(payload) == RequestKind.KEY_DIRECTORY) answer.accept(askedAsDirectory(fromStore, payload));
    else askedAsPeer(fromStore, payload, answer);
    transport.flush();
  }

  private byte[] askedAsDirectory(long fromStore, byte[] payload) {
    return DirectoryWire.answer(switch (DirectoryWire.read(payload, self)) {
      case DirectoryWire.Subscribe(List<Bytes> names) -> directory.subscribe(fromStore, names);
      case DirectoryWire.Report(List<ReportedChange> reports) -> {
        reports.forEach(directory::changed);
        yield List.of();
      }
    });
  }

  private void askedAsPeer(long fromStore, byte[] payload, Consumer<byte[]> answer) {
    switch (TrackingWire.read(payload, self)) {
      case TrackingWire.Listen wanted -> {
        long unbroken = told.asked(fromStore, wanted);
        listen();
        answer.accept(TrackingWire.vouched(new Continuity(life, unbroken, unreached())));
      }
      case TrackingWire.Changes(long asker, List<Invalidation> changes) -> {
        if (asker == life) changes.forEach(node::tellHere);
        answer.accept(TrackingWire.TAKEN);
      }
    }
  }

  private Set<Long> unreached() {
    Set<Long> unreached = new HashSet<>();
    for (long each : members) if (!reaches.test(each)) unreached.add(each);
    return unreached;
  }
}
