package io.vertikv.proof.differential;

import io.vertikv.proof.generate.TestCommand;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** When two replies to the same command count as equal. Errors must always be the same. */
enum ReplyEquivalence {
  EXACT {
    @Override
    boolean alike(TestCommand request, Value one, Value other) { return one.equals(other); }
  },
  /** Redis promises no order. */
  ANY_ORDER {
    @Override
    boolean alike(TestCommand request, Value one, Value other) { return sorted(one, 1).equals(sorted(other, 1)); }
  },
  /** The same of pairs; RESP2 has them in one row. */
  PAIRS_IN_ANY_ORDER {
    @Override
    boolean alike(TestCommand request, Value one, Value other) { return sorted(one, 2).equals(sorted(other, 2)); }
  },
  /** Chance decides which elements come, not how many. */
  DRAWN {
    @Override
    boolean alike(TestCommand request, Value one, Value other) {
      return one.type() == other.type() && one.items().size() == other.items().size();
    }
  },
  /** The rest of a life, which has gone on between two servers. */
  TIME_LEFT {
    @Override
    boolean alike(TestCommand request, Value one, Value other) {
      if (one.equals(other)) return true;
      if (one.isAggregate())
        return itemsAlike(one, other, i -> alike(request, one.items().get(i), other.items().get(i)));
      if (one.type() != ':' || other.type() != ':') return false;
      long left = Long.parseLong(one.text());
      long right = Long.parseLong(other.text());
      long perSecond = request.word(0).matches("H?PEXPIRETIME|(RAW\\.|H)?PTTL") ? 1_000 : 1;
      return left > 0 && right > 0 && Math.abs(left - right) <= SECONDS_APART_MAX * perSecond;
    }
  },
  /** Moments, and how long ago they were, differ a little; the nodes of a tree are each server's own. */
  STREAM_STATE {
    @Override
    boolean alike(TestCommand request, Value one, Value other) {
      if (!one.isAggregate()) return one.equals(other);
      return itemsAlike(one, other, i -> {
        Value left = one.items().get(i);
        Value right = other.items().get(i);
        String name = i == 0 ? "" : one.items().get(i - 1).text();
        if (left.type() != ':' || right.type() != ':') return alike(request, left, right);
        boolean isTime = name.matches("idle|inactive") || request.word(0).matches("XPENDING|XREADGROUP") && i == 2
            || left.text().length() == MOMENT_DIGITS;
        long apart = Math.abs(Long.parseLong(left.text()) - Long.parseLong(right.text()));
        return name.startsWith("radix-tree") || apart == 0
            || isTime && apart <= SECONDS_APART_MAX * 1_000 && !left.text().equals("-1") && !right.text().equals("-1");
      });
    }
  },
  /** Memory and chunks are each server's own. So is the number of samples if some are beyond the retention. */
  SERIES_STATE {
    @Override
    boolean alike(TestCommand request, Value one, Value other) {
      List<String> texts = one.items().stream().map(Value::text).toList();
      int retention = texts.indexOf("retentionTime");
      if (retention < 0) return one.equals(other);
      String own = "memoryUsage|chunkCount|Chunks" + (texts.get(retention + 1).equals("0") ? "" : "|totalSamples");
      return itemsAlike(one, other,
          i -> (i > 0 && texts.get(i - 1).matches(own)) || one.items().get(i).equals(other.items().get(i)));
    }
  },
  /** Every server has its own; only the type must be the same. */
  FORM {
    @Override
    boolean alike(TestCommand request, Value one, Value other) { return one.type() == other.type(); }
  },
  /** Redis takes a key of SORT that is named STORE for the option. */
  KEYS_NAMED {
    @Override
    boolean alike(TestCommand request, Value one, Value other) {
      long stores = request.words().stream().filter("STORE"::equalsIgnoreCase).count();
      return one.equals(other) || stores > 1 && one.type() == other.type();
    }
  },
  /** Redis takes elements as they come where BY names no key, and where texts that BY leads to are the same. */
  SORTED {
    @Override
    boolean alike(TestCommand request, Value one, Value other) {
      List<String> words = request.words().stream().map(word -> word.toUpperCase(Locale.ROOT)).toList();
      int by = words.indexOf("BY");
      boolean asTheyCome = by > 0 && (!request.word(by + 1).contains("*") || words.contains("ALPHA"));
      return (asTheyCome ? DRAWN : EXACT).alike(request, one, other);
    }
  },
  /** The large layout may come earlier here, and never goes back; Redis remembers of a number how it was made. */
  ENCODING {
    @Override
    boolean alike(TestCommand request, Value one, Value other) {
      return one.equals(other) || one.type() == other.type() && (isLarge(one) || isLarge(other));
    }

    private boolean isLarge(Value name) {
      return List.of("hashtable", "skiplist", "quicklist", "raw", "embstr").contains(name.text());
    }
  };

  private static final long SECONDS_APART_MAX = 60;
  /** Of Unix time in milliseconds. */
  private static final int MOMENT_DIGITS = 13;

  abstract boolean alike(TestCommand request, Value one, Value other);

  private static boolean itemsAlike(Value one, Value other, IntPredicate alikeAt) {
    return one.type() == other.type() && one.items().size() == other.items().size()
        && IntStream.range(0, one.items().size()).allMatch(alikeAt);
  }

  private static Value sorted(Value value, int step) {
    if (!value.isAggregate()) return value;
    int width = value.type() == '%' ? 2 : step;
    List<List<Value>> groups = new ArrayList<>();
    for (int i = 0; i < value.items().size(); i += width)
      groups.add(value.items().subList(i, Math.min(value.items().size(), i + width)));
    groups.sort(Comparator.comparing(List::toString));
    return Value.of(value.type(), groups.stream().flatMap(List::stream).toList());
  }
}
