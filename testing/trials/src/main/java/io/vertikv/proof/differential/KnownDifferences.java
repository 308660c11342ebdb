package io.vertikv.proof.differential;

import io.vertikv.proof.generate.TestCommand;
import io.vertikv.proof.generate.TestedType;
import io.vertikv.redis.type.Numbers;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Differences from Redis that the pages explain. What follows one in its round says nothing: the data may differ from there on. */
enum KnownDifferences {
  /** After a number out of range Redis refuses valid ones, until it reads another number with success. */
  STALE_ERRNO {
    @Override
    boolean explains(List<TestCommand> earlier, String command, Value redis, Value other) {
      boolean sorts = command.equals("SORT") || command.equals("SORT_RO");
      return sorts && redis.refuses("ERR One or more scores can't be converted") && !other.isError()
          && earlier.stream().flatMap(each -> each.words().stream()).anyMatch(KnownDifferences::isOutOfRange);
    }
  },
  /** Redis takes a time to live that no clock reaches for one that is over. */
  ENDLESS_TTL {
    @Override
    boolean explains(List<TestCommand> earlier, String command, Value redis, Value other) {
      return command.startsWith("RESTORE") && !redis.isError() && other.refuses("ERR Invalid TTL value");
    }
  },
  /** FUNCTION STATS is answered by the node of the client, and so behind what its block does to functions. */
  STATS_IN_BLOCK {
    @Override
    boolean explains(List<TestCommand> earlier, String command, Value redis, Value other) {
      return command.equals("FUNCTION") && isStatistics(redis) && isStatistics(other)
          && earlier.stream().anyMatch(each -> each.word(0).equals("MULTI"));
    }

    private static boolean isStatistics(Value value) { return value.toString().contains("running_script"); }
  },
  /** SWAPDB and changes of libraries concern all regions: an open transaction that asks one of them again has to begin anew. */
  OPEN_MEANWHILE {
    @Override
    boolean explains(List<TestCommand> earlier, String command, Value redis, Value other) {
      boolean one = redis.refuses("CONFLICT") != other.refuses("CONFLICT");
      return one && earlier.stream().anyMatch(each -> each.word(0).equals("BEGIN"))
          && earlier.stream().anyMatch(each -> each.word(0).equals("SWAPDB") || each.word(0).equals("FUNCTION"));
    }
  },
  /** Redis notes in a HyperLogLog what PFCOUNT has answered, which commands on bits and ranges can see, and WATCH takes for a change. */
  CACHED_COUNT {
    @Override
    boolean explains(List<TestCommand> earlier, String command, Value redis, Value other) {
      return command.matches("BIT.*|.ETBIT|GETRANGE|SUBSTR|LCS|EXEC")
          && earlier.stream().anyMatch(each -> each.word(0).equals("PFCOUNT"))
          && earlier.stream().anyMatch(each -> each.word(0).matches("BIT.*|.ETBIT|GETRANGE|SUBSTR|LCS|WATCH")
              && each.words().stream().anyMatch(word -> word.matches("p[12]|\\{.}p")));
    }
  },
  /** For a PFMERGE of no source Redis checks no permission, though it writes the destination. */
  UNCHECKED_DESTINATION {
    @Override
    boolean explains(List<TestCommand> earlier, String command, Value redis, Value other) {
      return earlier.getLast().has("PFMERGE") && other.text().matches(NO_KEY_PERMISSION);
    }
  },
  /** A count of keys such as {@code 01} is refused by both. Redis asks for any permission on these keys first, not for reading or writing. */
  FLAWED_COUNT {
    @Override
    boolean explains(List<TestCommand> earlier, String command, Value redis, Value other) {
      List<String> words = earlier.getLast().words();
      return other.text().matches(NO_KEY_PERMISSION) && IntStream.range(0, words.size())
          .anyMatch(at -> isFlawed(words, at + 1, COUNT_FIRST, at) || isFlawed(words, at + 2, COUNT_SECOND, at));
    }

    private static boolean isFlawed(List<String> words, int countAt, String commands, int commandAt) {
      if (countAt >= words.size() || !words.get(commandAt).matches(commands)) return false;
      byte[] count = words.get(countAt).getBytes(StandardCharsets.ISO_8859_1);
      int read = Numbers.atoi(count);
      return read > 0 && !Arrays.equals(count, Numbers.text(read));
    }
  },
  /** Both refuse patterns of SORT to who may not read all keys, but Redis only when it runs the command. */
  SORT_DENIED_AT_ONCE {
    @Override
    boolean explains(List<TestCommand> earlier, String command, Value redis, Value other) {
      boolean denied = other.refuses("ERR GET option of SORT denied") || other.refuses("ERR BY option of SORT denied");
      return denied && (redis.isError() || redis.text().equals("QUEUED"));
    }
  },
  /** A distance rests on sines, whose last bit is each library's own. Only as a score it is shown in full. */
  LAST_BIT_OF_DISTANCE {
    @Override
    boolean explains(List<TestCommand> earlier, String command, Value redis, Value other) {
      return earlier.stream().anyMatch(each -> each.has("STOREDIST")) && areClose(redis, other);
    }

    private static boolean areClose(Value one, Value other) {
      if (one.isAggregate())
        return one.items().size() == other.items().size() && IntStream.range(0, one.items().size())
            .allMatch(i -> areClose(one.items().get(i), other.items().get(i)));
      if (one.equals(other)) return true;
      if (!one.text().matches(FRACTION) || !other.text().matches(FRACTION)) return false;
      double distance = Double.parseDouble(one.text());
      return Math.abs(distance - Double.parseDouble(other.text())) <= distance * RELATIVE_ERROR_MAX;
    }
  },
  /** With COUNT, Redis sorts in a way that leaves members of one place in any order. */
  EQUALLY_FAR {
    @Override
    boolean explains(List<TestCommand> earlier, String command, Value redis, Value other) {
      return command.matches("GEO(RADIUS|SEARCH).*") && earlier.getLast().has("COUNT")
          && ReplyEquivalence.ANY_ORDER.alike(earlier.getLast(), redis, other);
    }
  },
  /** Long entries fill a block by their bytes, and Redis lays them out otherwise. */
  BORDERS_OF_BLOCKS {
    @Override
    boolean explains(List<TestCommand> earlier, String command, Value redis, Value other) {
      return command.startsWith("X") && !redis.isError() && !other.isError()
          && earlier.stream().anyMatch(each -> each.has("~"))
          && earlier.stream()
              .anyMatch(each -> each.word(0).equals("XADD") && each.encoded().length() > LONG_ENTRY_BYTES);
    }
  },
  /** With ALPHA, Redis leaves members of equal weight in the order of a hash table, and STORE keeps that for whoever reads it. */
  STORED_TIES {
    @Override
    boolean explains(List<TestCommand> earlier, String command, Value redis, Value other) {
      return !redis.isError() && !other.isError() && earlier.stream()
          .filter(each -> each.word(0).equals("SORT") && each.has("BY") && each.has("ALPHA"))
          .anyMatch(sort -> IntStream.range(1, sort.words().size())
              .anyMatch(at -> sort.word(at - 1).equals("STORE") && earlier.getLast().has(sort.words().get(at))));
    }
  },
  /** TS.DEL also counts samples beyond the retention, as far as each server's chunks still hold them. */
  SAMPLES_BEYOND_RETENTION {
    @Override
    boolean explains(List<TestCommand> earlier, String command, Value redis, Value other) {
      return command.equals("TS.DEL") && redis.type() == ':' && other.type() == ':'
          && earlier.stream().anyMatch(each -> String.join(" ", each.words()).matches("(?s).* RETENTION [1-9].*"));
    }
  },
  /** See {@link TestedType#faultProbe}. */
  PROBED_FAULT {
    @Override
    boolean explains(List<TestCommand> earlier, String command, Value redis, Value other) {
      return earlier.getLast().has(TestedType.PROBE) && redis.equals(Value.of(':', "1"))
          && other.equals(Value.of(':', "0"));
    }
  },
  /** Redis cuts the index of LSET to 32 bits. */
  HUGE_INDEX {
    @Override
    boolean explains(List<TestCommand> earlier, String command, Value redis, Value other) {
      return command.equals("LSET") && !redis.isError() && other.refuses("ERR index out of range")
          && earlier.getLast().word(2).matches("-?\\d{10,}");
    }
  },
  /** A change of a stream's groups or last id is one of its key. */
  WATCHED_GROUP {
    @Override
    boolean explains(List<TestCommand> earlier, String command, Value redis, Value other) {
      return command.equals("EXEC") && other.type() == Value.NULL && !redis.isError()
          && sinceWatch(earlier).anyMatch(
              name -> name.matches("XGROUP|XREADGROUP|XACK(DEL)?|X(AUTO)?CLAIM|XSETID|XNACK|XCFGSET|XIDMPRECORD"));
    }
  };

  private static final String FRACTION = "\\d+\\.\\d{8,}(e[-+]\\d+)?";
  private static final double RELATIVE_ERROR_MAX = 1e-11;
  private static final int LONG_ENTRY_BYTES = 1_000;
  private static final String NO_KEY_PERMISSION = ".*o permissions to access .*key( script: .*)?";
  private static final String COUNT_FIRST = "(?i)[LZ]MPOP|[SZ]INTERCARD|Z(UNION|INTER|DIFF)";
  private static final String COUNT_SECOND = "(?i)B[LZ]MPOP|Z(UNION|INTER|DIFF)STORE|(EVAL|EVALSHA|FCALL)(_RO)?";

  /** @param earlier whatever was sent before it in the round, by whomever; then the request itself */
  abstract boolean explains(List<TestCommand> earlier, String command, Value redis, Value other);

  /** @param verdict with what Redis has answered first */
  static boolean any(List<TestCommand> before, Comparison.Different verdict) {
    List<TestCommand> earlier = Stream.concat(before.stream(), Stream.of(verdict.request()))
        .map(ScriptedCommand::unwrapped).toList();
    for (KnownDifferences each : values())
      if (each.explains(earlier, earlier.getLast().word(0), verdict.one(), verdict.other())) return true;
    return false;
  }

  /** The names of the commands from the first WATCH on. */
  private static Stream<String> sinceWatch(List<TestCommand> earlier) {
    return earlier.stream().map(each -> each.word(0)).dropWhile(name -> !name.equals("WATCH"));
  }

  private static boolean isOutOfRange(String word) {
    if (!word.matches("[-+]?[0-9.]+([eE][-+]?[0-9]+)?")) return false;
    try {
      double number = Double.parseDouble(word);
      return Double.isInfinite(number) || Math.abs(number) < Double.MIN_NORMAL && word.matches(".*[1-9].*[eE].*");
    } catch (NumberFormatException noNumber) {
      return false;
    }
  }
}
