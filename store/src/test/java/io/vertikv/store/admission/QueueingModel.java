package io.vertikv.store.admission;

import io.vertikv.store.loop.Loop;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/** A loop in virtual time, with an {@link AdmissionQueue} in front of a server that works off commands in their order. */
final class QueueingModel implements Loop, AdmissionQueue.Turns {
  static final int COMMAND_BYTES = 400;
  /** The tests' bounds are multiples of this time, so it is not far below the shortest period. */
  static final AdmissionLimits LIMITS = AdmissionLimits.DEFAULT.withQueueMillis(60);

  private record Timer(long millis, long number, Runnable task) {}

  final AdmissionQueue queue;
  /** How many commands the server finishes in a millisecond. */
  int capacity = 10;
  /** The server works only in one of so many milliseconds. */
  int slowdown = 1;
  /** What each command takes besides its wait for the server. */
  long distanceMillis = 1;
  private final PriorityQueue<Timer> timers = new PriorityQueue<>(
      Comparator.comparingLong(Timer::millis).thenComparingLong(Timer::number));
  private final ArrayDeque<Runnable> inside = new ArrayDeque<>();
  private final SplittableRandom random = new SplittableRandom(1);
  private long millis;
  private long timerCount;
  private boolean turnScheduled;

  QueueingModel(long replicationMillis) {
    queue = new AdmissionQueue(this, this, () -> LIMITS, () -> replicationMillis);
  }

  /** A connection that keeps so many commands under way, and pauses after each reply. */
  final class Client {
    long served;
    /** From the arrival of a command to its reply, since the test has last reset it. */
    long longestMillis;
    /** The client's commands never end. */
    boolean isStuck;
    /** The client takes a new place for each command. */
    boolean reconnects;
    /** The client's commands do not wait for the server. */
    boolean isQuick;
    /** The client pauses for 20 ms after one in so many replies, as if its machine were busy; 0: never. */
    int delayedOneIn;
    String user = "app";
    /** What the connection has sent, and for how long it was open, before the model began. */
    long earlierCommands;
    long ageNanos;
    private final ArrayDeque<Long> arrivals = new ArrayDeque<>();
    private final long pauseMillis;
    private AdmissionQueue.Place place;
    private boolean waits;

    Client(int pipeline, long pauseMillis) {
      this.pauseMillis = pauseMillis;
      for (int i = 0; i < pipeline; i++) execute(this::arrive);
    }

    private void arrive() {
      arrivals.add(millis);
      if (waits) return;
      if (place == null || reconnects) place = queue.newPlace(this::proceed, -ageNanos, earlierCommands);
      place.belongTo(user);
      proceed();
    }

    private void proceed() {
      while (!arrivals.isEmpty() && queue.admits(place)) send(arrivals.remove());
      waits = !arrivals.isEmpty();
    }

    private void send(long arrivalMillis) {
      long enteredNanos = queue.enter(place, COMMAND_BYTES);
      if (isStuck) return;
      Runnable work = () -> schedule(distanceMillis, () -> {
        queue.finish(place, COMMAND_BYTES, enteredNanos, enteredNanos);
        served++;
        longestMillis = Math.max(longestMillis, millis - arrivalMillis);
        schedule(delayedOneIn > 0 && random.nextInt(delayedOneIn) == 0 ? 20 : pauseMillis, this::arrive);
      });
      if (isQuick) work.run();
      else inside.add(work);
    }
  }

  Client client(int pipeline, long pauseMillis) { return new Client(pipeline, pauseMillis); }

  List<Client> crowd(int clients, int pipeline) {
    List<Client> all = new ArrayList<>();
    while (all.size() < clients) all.add(new Client(pipeline, 0));
    return all;
  }

  /** Returns the longest time for which the server had work waiting. */
  long pass(long duration) {
    long longestQueue = 0;
    for (long end = millis + duration; millis < end; millis++) {
      for (int i = 0; i < capacity && millis % slowdown == 0 && !inside.isEmpty(); i++) inside.remove().run();
      while (!timers.isEmpty() && timers.element().millis <= millis) timers.remove().task.run();
      if (turnScheduled) queue.admitWaiting();
      turnScheduled = false;
      longestQueue = Math.max(longestQueue, (long) inside.size() * slowdown / capacity);
    }
    return longestQueue;
  }

  @Override
  public long nowNanos() { return nanoTime(); }

  @Override
  public void schedule() { turnScheduled = true; }

  @Override
  public Cancellable schedule(long delayMillis, Runnable task) {
    Timer timer = new Timer(millis + delayMillis, ++timerCount, task);
    timers.add(timer);
    return () -> timers.remove(timer);
  }

  @Override
  public void execute(Runnable task) { schedule(0, task); }

  @Override
  public long nanoTime() { return TimeUnit.MILLISECONDS.toNanos(millis); }

  @Override
  public long wallMillis() { return millis; }

  @Override
  public boolean inLoop() { return true; }
}
