package io.vertikv.proof.check.online;

import io.vertikv.proof.wire.WireReply;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Clients add, move and remove their own elements of one vector set, which is large enough for a simulated node's graph.
 * No two vectors have the same direction. A search for an acknowledged vector must find its element, however far the
 * graph lags, and a search for a replaced or removed vector must not find that vector.
 */
public final class VectorWorkload extends CheckingWorkload {
  private static final int CLIENTS = 2;
  private static final String KEY = "vectors";
  private static final int SIDE = 23;
  /** Only a vector itself is this similar to it. */
  private static final double SAME = 0.999_999;
  private static final String ADD_AND_FIND = """
      redis.call('VADD', KEYS[1], 'VALUES', 4, ARGV[2], ARGV[3], ARGV[4], ARGV[5], ARGV[1], 'NOQUANT')
      return redis.call('VSIM', KEYS[1], 'VALUES', 4, ARGV[2], ARGV[3], ARGV[4], ARGV[5], 'COUNT', 1, 'EF', 1, 'WITHSCORES')""";

  /** @param vector the number of its direction */
  private record Stored(String name, int vector) {}

  /** By client. An element whose write has no known outcome is forgotten. */
  private final List<List<Stored>> acknowledged = List.of(new ArrayList<>(), new ArrayList<>());
  private final List<Integer> gone = new ArrayList<>();
  private final int[] checked = new int[CLIENTS];
  private int vectors;
  private int writing;
  private int searches;

  public VectorWorkload(Consumer<String> violation) { super(violation, CLIENTS); }

  @Override
  public Question next(int client, int node, RandomGenerator random) {
    List<Stored> own = acknowledged.get(client);
    if (stopped) return checked[client] == own.size() ? null : find(own.get(checked[client]), () -> checked[client]++);
    int choice = random.nextInt(10);
    if (own.isEmpty() || choice < 3) return add(own, new Stored("e" + vectors, 0), false, choice == 0);
    if (choice == 3) return add(own, own.remove(random.nextInt(own.size())), true, random.nextBoolean());
    if (choice == 4) return remove(own.remove(random.nextInt(own.size())));
    if (choice == 5 && !gone.isEmpty()) return miss(gone.get(random.nextInt(gone.size())));
    return find(choice == 6 ? own.getLast() : own.get(random.nextInt(own.size())), () -> {});
  }

  private static List<String> components(int vector) {
    return List.of("" + vector % SIDE, "" + vector / SIDE % SIDE, "" + vector / (SIDE * SIDE), "30");
  }

  private static List<String> words(List<String> before, int vector, String... after) {
    return Stream.of(before, components(vector), List.of(after)).flatMap(List::stream).toList();
  }

  private Question add(List<Stored> own, Stored old, boolean replaces, boolean inScript) {
    Stored next = new Stored(old.name(), vectors++);
    List<String> command = inScript
        ? words(List.of("EVAL", ADD_AND_FIND, "1", KEY, next.name()), next.vector())
        : words(List.of("VADD", KEY, "VALUES", "4"), next.vector(), next.name(), "NOQUANT");
    return write(command, reply -> {
      if (inScript) expect(next.name(), next.vector(), reply);
      else if (!reply.equals(new WireReply.Number(replaces ? 0 : 1))) violation.accept(command + " gave " + reply);
      own.add(next);
      if (replaces) gone.add(old.vector());
    });
  }

  private Question remove(Stored old) {
    return write(List.of("VREM", KEY, old.name()), reply -> {
      if (!reply.equals(new WireReply.Number(1))) violation.accept("VREM of " + old + " gave " + reply);
      gone.add(old.vector());
    });
  }

  private Question write(List<String> command, Consumer<WireReply> answered) {
    writing++;
    return new Question(command, answered.andThen(_ -> writing--), _ -> writing--);
  }

  private Question find(Stored element, Runnable found) { return search(element.name(), element.vector(), found); }

  private Question miss(int vector) { return search(null, vector, () -> {}); }

  private Question search(String expected, int vector, Runnable answered) {
    return new Question(words(List.of("VSIM", KEY, "VALUES", "4"), vector, "COUNT", "1", "EF", "1", "WITHSCORES"),
        reply -> {
          expect(expected, vector, reply);
          answered.run();
        }, _ -> {});
  }

  /** @param name null: no element has the vector */
  private void expect(String name, int vector, WireReply reply) {
    searches++;
    String found = reply instanceof WireReply.Items(List<WireReply> items) && items.size() == 2
        && Double.parseDouble(((WireReply.Text) items.getLast()).value()) > SAME
            ? ((WireReply.Text) items.getFirst()).value()
            : null;
    if (reply instanceof WireReply.Failure || !Objects.equals(found, name))
      violation.accept("VSIM for " + components(vector) + " gave " + reply + " instead of " + name);
  }

  @Override
  public boolean isOver() {
    return stopped && writing == 0
        && IntStream.range(0, CLIENTS).allMatch(client -> checked[client] == acknowledged.get(client).size());
  }

  @Override
  public String summary() {
    return "vector set: %,d vectors written, %,d replaced or removed, %,d searches".formatted(vectors, gone.size(),
        searches);
  }
}
