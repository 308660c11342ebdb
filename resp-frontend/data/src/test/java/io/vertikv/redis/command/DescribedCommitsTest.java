package io.vertikv.redis.command;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.redis.datatype.all.DataTypes;
import io.vertikv.redis.memory.DataTable;
import io.vertikv.redis.memory.MemoryTx;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.Header;
import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.KeyChange;
import io.vertikv.redis.type.Slice;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.MapTx;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.change.CommittedWrite;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Unusual commits of lists and streams, whose commands in the change feed a copy must be able to run. */
class DescribedCommitsTest {
  private static final Key KEY = new Key(0, new byte[]{'k'});
  /** With it, an element of a list has a block of its own. */
  private static final String PADDING = "-".repeat(3_000);

  private final MemoryTx source = new MemoryTx();
  private final MemoryTx copy = new MemoryTx();

  private static RespReply run(MemoryTx on, List<byte[]> words) {
    Args args = Args.of(0, words.toArray(byte[][]::new));
    on.commit();
    return DataTable.COMMANDS.find(args).chosenBy(args).handler().run(on, args);
  }

  private static RespReply run(MemoryTx on, String command) {
    return run(on, Arrays.stream(command.replace("~", PADDING).split(" ", -1))
        .map(word -> word.getBytes(StandardCharsets.UTF_8)).toList());
  }

  private static String shown(RespReply reply) {
    return switch (reply) {
      case RespReply.Array(List<RespReply> items) ->
        items.stream().map(DescribedCommitsTest::shown).toList().toString();
      case RespReply.MapOf(List<RespReply> flat) -> shown(RespReply.array(flat));
      case RespReply.Bulk bulk ->
        new Slice(bulk.array(), bulk.offset(), bulk.length()).toString().replace(PADDING, "~");
      default -> reply.toString();
    };
  }

  /** Runs the commands as one commit, and gives its changes to the copy. */
  private void commit(String... commands) {
    MemoryTx was = new MemoryTx();
    was.data().putAll(source.data());
    NavigableMap<byte[], byte[]> rows = new TreeMap<>(Arrays::compareUnsigned);
    source.observe((row, touch) -> {
      if (touch == MapTx.Touch.WRITE) rows.put(row, null);
    });
    for (String command : commands) run(source, command);
    source.commit();
    source.observe((_, _) -> {});
    rows.replaceAll((row, _) -> source.data().get(row));
    CommittedWrite write = new CommittedWrite(1, source.nowMillis(), KeyRange.ALL, SharedSettings.NONE,
        SharedSettings.NONE, List.of(), rows, null);
    Header after = Header.decode(rows.get(KEY.header()));
    DataTypes.of(after).describe(new KeyChange(KEY, 0, after, write, was, source, each -> run(copy, each.words())));
  }

  /** Of a list that has had a large removal, the feed leaves out the blocks that are written without a change. */
  @Test
  void aListGetsABlockBetweenTwoThatStayAsTheyAre() {
    source.bytesAtOnceMax(4_000);
    commit("RPUSH k 1~ 2~ 3~ 4~ a~ b~ c~ d~");
    commit("LTRIM k 4 -1");
    commit("LINSERT k AFTER b~ x~");
    assertEquals("[a~, b~, x~, c~, d~]", shown(run(copy, "LRANGE k 0 -1")));
  }

  @Test
  void theLastIdOfAStreamGoesBackBeforeItsGreatestDeletedId() {
    commit("XADD k 1 f v", "XADD k 5 f v", "XDEL k 5");
    commit("XSETID k 5 MAXDELETEDID 2", "XSETID k 3");
    assertCopyIsExact();
  }

  /** Entry 1 is pending, 2 to 4 are acknowledged, and 5 is unread. */
  private void acknowledgeBehindAPendingEntry() {
    commit("XADD k 1 f v", "XADD k 2 f v", "XADD k 3 f v", "XADD k 4 f v", "XADD k 5 f v", "XGROUP CREATE k g 0",
        "XREADGROUP GROUP g c COUNT 4 STREAMS k >", "XACK k g 2 3 4");
  }

  @ParameterizedTest
  @ValueSource(strings = {"XTRIM k MAXLEN 0 ACKED", "XTRIM k MAXLEN 3 ACKED", "XTRIM k MINID 3 ACKED",
      "XADD k ACKED MAXLEN 1 6 f v", "XADD k DELREF MAXLEN 3 6 f v", "XDELEX k ACKED IDS 2 1 3",
      "XCLAIM k g c 0 3 FORCE; XACKDEL k g ACKED IDS 1 3", "XDEL k 2; XTRIM k MAXLEN 0 ACKED",
      "XTRIM k MAXLEN 3 ACKED; XACK k g 1",
      "XTRIM k MAXLEN 3 ACKED; XGROUP DESTROY k g", "XTRIM k MAXLEN 3 ACKED; XGROUP CREATE k late 0",
      "XTRIM k MAXLEN 3 ACKED; XGROUP CREATE k vertikv:trim 1; XACK k g 1",
      "XTRIM k MAXLEN 3 ACKED; XGROUP SETID k g 0",
      "XREADGROUP GROUP g c NOACK STREAMS k >; XTRIM k MAXLEN 0 ACKED",
      "XGROUP SETID k g 5; XTRIM k MAXLEN 0 ACKED; XGROUP SETID k g 4 ENTRIESREAD 4"})
  void aCopyRemembersOnlyTheDeletedIdsThatItsSourceDoes(String commands) {
    acknowledgeBehindAPendingEntry();
    commit(commands.split("; "));
    assertCopyAnswersAlike("XINFO STREAM k", "XINFO GROUPS k", "XRANGE k - +");
  }

  @Test
  void aStreamIsRenamedWithTheIdempotentIdOfATrimmedEntry() {
    String now = source.nowMillis() + "-";
    List.of("XADD other #1 f v", "XADD other #2 f v", "XADD other #3 f v", "XIDMPRECORD other p i #2",
        "XGROUP CREATE other g 0", "XREADGROUP GROUP g c STREAMS other >", "XACK other g #2",
        "XTRIM other MAXLEN 0 ACKED", "XACK other g #1").forEach(command -> run(source, command.replace("#", now)));
    commit("RENAME other k");
    assertCopyAnswersAlike("XINFO STREAM k", "XINFO GROUPS k", "XRANGE k - +");
  }

  /** On a copy that lacks ACKED, the id of the trimmed entry is the greatest deleted one. */
  @Test
  void theLastIdOfAStreamGoesBackBeforeAnEntryThatWasTrimmedBehindAPendingOne() {
    commit("XADD k 1 f v", "XADD k 5 f v", "XGROUP CREATE k g 0", "XREADGROUP GROUP g c STREAMS k >", "XACK k g 5");
    commit("XTRIM k MAXLEN 0 ACKED");
    commit("XSETID k 3");
    assertCopyIsExact();
  }

  @Test
  void aStreamIsRenamedWithAPendingIdBeyondItsLastId() {
    List.of("XADD other 5 f v", "XGROUP CREATE other g 0", "XREADGROUP GROUP g c STREAMS other >",
        "XTRIM other MAXLEN 0", "XSETID other 2", "XADD other 3 f v").forEach(command -> run(source, command));
    commit("RENAME other k");
    commit("XADD k 4 f v");
    assertCopyAnswersAlike("XRANGE k - +", "XPENDING k g - + 10");
  }

  /** The last id ends where it was, and no entry is new. Only the pending list shows that the ids were used again. */
  @ParameterizedTest
  @ValueSource(strings = {"XCLAIM k g d 0 3 FORCE", "XNACK k g FAIL IDS 1 3 FORCE",
      "XGROUP SETID k g 0; XREADGROUP GROUP g d STREAMS k >",
      "XGROUP CREATE k late 0; XREADGROUP GROUP late d STREAMS k >"})
  void anIdBecomesPendingAndLosesItsEntryWhileTheLastIdIsSetBack(String delivery) {
    commit("XADD k 4 f v", "XGROUP CREATE k g 0", "XREADGROUP GROUP g c STREAMS k >", "XTRIM k MAXLEN 0");
    commit(("XSETID k 1; XADD k 3 f v; XADD k 4 f v; " + delivery + "; XTRIM k MAXLEN 0").split("; "));
    assertCopyAnswersAlike("XPENDING k g - + 10", "XINFO GROUPS k", "XINFO STREAM k");
  }

  private void assertCopyIsExact() {
    assertEquals(shown(run(source, "DUMP k")), shown(run(copy, "DUMP k")));
  }

  private void assertCopyAnswersAlike(String... reads) {
    for (String read : reads) assertEquals(shown(run(source, read)), shown(run(copy, read)), read);
  }
}
