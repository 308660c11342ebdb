package io.vertikv.proof.check.online;

import io.vertikv.proof.check.online.OnlineWorkload.Question;
import io.vertikv.proof.wire.WireReply;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One set, too large for a log entry, is renamed and stored anew while members are added. It must always exist under exactly one of its names, with as
 * many members as it counts, all that were acknowledged and none that was refused. A script whose changes of a TTL exceed an entry must be refused.
 */
public final class LargeValueWorkload extends CheckingWorkload {
  private static final List<String> NAMES = List.of("large:a", "large:b", "large:c");

  private static final int LONG_MEMBERS = 4;
  /** Scripts begin with this. */
  private static final String FIND = "local at for i = 1, #KEYS do if redis.call('EXISTS', KEYS[i]) == 1 then "
      + "if at then return redis.error_reply('ERR two keys exist') end at = i end end "
      + "local key, other = KEYS[at or 1], KEYS[(at or 1) % #KEYS + 1] ";
  private static final String ADD = "redis.call('SADD', key, ARGV[1]) ";
  private static final List<String> MOVES = List.of(ADD + "redis.call('RENAME', key, other)",
      "redis.call('SUNIONSTORE', other, key) redis.call('DEL', key) key = other " + ADD);
  private static final String READ = "local names = redis.call('SMEMBERS', key) "
      + "if #names ~= redis.call('SCARD', key) then return redis.error_reply('ERR its size is wrong') end "
      + "for i = 1, #names do names[i] = names[i]:match('%w+') end return names";
  private static final String TTL_KEY = "large:ttl" + "-".repeat(4_000);
  /** The entry would repeat the key for each shorter TTL: 1.6 MB, which is more than the simulator's entries may have. */
  private static final String SHORTEN_TTL = "redis.call('SET', KEYS[1], 1) "
      + "for i = 1, 400 do redis.call('EXPIRE', KEYS[1], 1e8 - 1e5 * i) end return 1";

  private final int memberBytes;
  private final Set<String> acknowledged = new HashSet<>();
  /** Sent, and not refused. */
  private final Set<String> possible = new HashSet<>();

  private int sent;
  private int writing;
  private int tried;
  private int renamed;
  private boolean over;
  private boolean hasShortenedTtl;

  /** @param bytes of the set */
  public LargeValueWorkload(Consumer<String> violation, int bytes) {
    super(violation, 2);
    memberBytes = bytes / LONG_MEMBERS;
  }

  @Override
  public Question next(int client, int node, RandomGenerator random) {
    if (acknowledged.size() < LONG_MEMBERS) return create(client);
    if (!hasShortenedTtl) return shortenTtl();
    // A run with many faults may not have come so far.
    if (stopped && renamed == 0) return client == 0 ? rename() : null;
    if (stopped) return writing == 0 && !over ? read(true) : null;
    if (client == 0) return random.nextInt(4) == 0 ? read(false) : write(ADD);
    return random.nextBoolean() ? write(MOVES.get(random.nextInt(MOVES.size()))) : rename();
  }

  private Question shortenTtl() {
    hasShortenedTtl = true;
    return new Question(List.of("EVAL", SHORTEN_TTL, "1", TTL_KEY), reply -> {
      if (!(reply instanceof WireReply.Failure(String message) && message.contains("more than the limit")))
        violation.accept("large value: too many changes of a TTL were answered: " + reply);
    }, _ -> {});
  }

  private Question rename() {
    int from = tried++ % NAMES.size();
    return change(List.of("RENAME", NAMES.get(from), NAMES.get((from + 1) % NAMES.size())), () -> renamed++, () -> {});
  }

  /** The clients begin at the two ends, since a short run has few round trips. It may be done twice, or late. */
  private Question create(int client) {
    List<String> missing = IntStream.range(0, LONG_MEMBERS).mapToObj(i -> "long" + i)
        .filter(name -> !acknowledged.contains(name)).toList();
    String member = client == 0 ? missing.getFirst() : missing.getLast();
    possible.add(member);
    return change(script("redis.call('SADD', key, ARGV[1] .. string.rep('-', " + memberBytes + "))", member),
        () -> acknowledged.add(member), () -> {});
  }

  private Question write(String script) {
    String member = "m" + ++sent;
    possible.add(member);
    return change(script(script, member), () -> acknowledged.add(member), () -> possible.remove(member));
  }

  private Question change(List<String> command, Runnable done, Runnable refused) {
    writing++;
    return new Question(command, reply -> {
      writing--;
      if (!(reply instanceof WireReply.Failure(String message))) done.run();
      else if (!message.equals("ERR no such key"))
        violation.accept("large value: " + command.getFirst() + " was answered: " + message);
    }, mayHappen -> {
      writing--;
      if (!mayHappen) refused.run();
    });
  }

  private Question read(boolean last) {
    Set<String> missing = new TreeSet<>(acknowledged);
    return new Question(script(READ, ""), reply -> {
      if (!(reply instanceof WireReply.Items(List<WireReply> members))) {
        violation.accept("large value: a read was answered: " + reply);
        return;
      }
      for (WireReply member : members) {
        String name = ((WireReply.Text) member).value();
        missing.remove(name);
        if (!possible.contains(name)) violation.accept("large value: it has " + name + ", which was refused");
      }
      if (!missing.isEmpty()) violation.accept("large value: it has lost " + missing);
      over |= last;
    }, _ -> {});
  }

  private static List<String> script(String text, String argument) {
    return Stream.of(List.of("EVAL", FIND + text, "" + NAMES.size()), NAMES, List.of(argument)).flatMap(List::stream)
        .toList();
  }

  @Override
  public boolean isOver() { return over; }

  @Override
  public String summary() { return "large value: %,d renames, %,d members".formatted(renamed, acknowledged.size()); }
}
