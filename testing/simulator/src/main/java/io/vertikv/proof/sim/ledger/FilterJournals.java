package io.vertikv.proof.sim.ledger;

import io.vertikv.proof.sim.kernel.SimViolation;
import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.filter.BloomType;
import io.vertikv.redis.filter.CuckooType;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.Header;
import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.redis.type.ValueType;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.txn.Tx;
import io.vertikv.txn.change.CommittedWrite;
import io.vertikv.txn.lease.RetentionLease;
import io.vertikv.txn.lease.RetentionLeases;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/**
 * Checks that each edit of a filter comes to the change log with its journal. Without one the log gets the whole filter, so a consumer
 * still makes a correct copy, and only the cost shows the defect. An edit may lack its journal only if it has run at a leader that knew
 * of no lease on changes.
 */
public final class FilterJournals {
  private static final List<ValueType> FILTERS = List.of(new BloomType().tag(), new CuckooType().tag());

  /** @param number counts the edits of one generation, from 0 */
  private record Edit(Key key, long generation, long number) {
    /** As {@code EditJournal} has it. */
    byte[] journalRow() {
      return new ByteWriter().raw(RedisKeys.numbered(key, 0, generation)).u64(number).finish();
    }
  }

  private final Set<Edit> withoutLease = new HashSet<>();
  private final List<Edit> withoutJournal = new ArrayList<>();

  FilterJournals() {}

  /** Returns the command, which notes the edits that need no journal. @param ofStore the leases that the command's store knows */
  public CommandSpec watch(CommandSpec command, Supplier<RetentionLeases> ofStore) {
    boolean isOfFilters = command.name().startsWith("BF.") || command.name().startsWith("CF.");
    if (!isOfFilters || !command.mayWrite()) return command;
    return command.onData(command.keys(), (tx, args) -> {
      if (tx.region().leader().isEmpty() || keepChanges(ofStore.get())) return command.handler().run(tx, args);
      Key key = args.key(1);
      Header before = Header.stored(tx, key);
      RespReply reply = command.handler().run(tx, args);
      noteUnlessLeased(tx, edits(key, before, Header.stored(tx, key)));
      return reply;
    }, command.sessionForm());
  }

  /** A look at the region's leases delays the reply, so it follows only an edit, which has looked at them too. */
  private void noteUnlessLeased(Tx tx, List<Edit> edits) {
    if (!edits.isEmpty() && !keepChanges(tx.region().leases())) withoutLease.addAll(edits);
  }

  private static boolean keepChanges(RetentionLeases leases) { return leases.keep(RetentionLease.Kind.CHANGES); }

  /** For each commit that the change log gets. */
  void logged(CommittedWrite write) {
    write.rows().forEach((row, value) -> {
      if (value == null || !RedisKeys.isOfKey(row) || !RedisKeys.isHeader(row)) return;
      Header after = Header.decode(value);
      if (!isFilter(after) || !(write.before().get(row) instanceof byte[] before)) return;
      for (Edit edit : edits(RedisKeys.keyOf(row), Header.decode(before), after))
        if (write.rows().get(edit.journalRow()) == null && !withoutLease.contains(edit)) withoutJournal.add(edit);
    });
  }

  /** After each entry, because a region catches what its change format throws. */
  void check() {
    SimViolation.check(withoutJournal.isEmpty(), "a filter has changed without its journal under a lease: %s",
        withoutJournal);
  }

  /** None if the filter is a new one, which may have come from another key. */
  private static List<Edit> edits(Key key, Header before, Header after) {
    if (!isFilter(before) || !isFilter(after) || before.generation() != after.generation()) return List.of();
    return LongStream.range(editCount(before), editCount(after))
        .mapToObj(number -> new Edit(key, after.generation(), number)).toList();
  }

  private static boolean isFilter(Header header) {
    return header != null && FILTERS.contains(header.type());
  }

  /** As {@code StoredFilter} has it: the count follows the version. */
  private static long editCount(Header filter) {
    ByteReader own = filter.own();
    own.expectVersion(1, "filter");
    return own.varint();
  }
}
