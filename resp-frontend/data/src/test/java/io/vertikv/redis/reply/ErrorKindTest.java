package io.vertikv.redis.reply;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.Errors;
import io.vertikv.redis.command.generic.DumpCommands;
import io.vertikv.redis.type.string.RedisString;
import io.vertikv.txn.region.RegionFailure;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ErrorKindTest {
  /** Other programs and older nodes send these, so they are spelled out. */
  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '"',
      textBlock = """
          SYNTAX | ERR syntax error
          ERR | ERR syntax error, LIMIT is only supported in combination with either BYSCORE or BYLEX
          ARITY | ERR wrong number of arguments for 'raw.scan' command
          UNKNOWN_COMMAND | ERR unknown command `RAW.SCAN`, with args beginning with:
          UNKNOWN_SUBCOMMAND | ERR unknown subcommand 'x'. Try CONFIG HELP.
          UNKNOWN_TO_SOME | ERR some nodes of the cluster run an older program, which does not know this command
          TOO_MANY_WORDS | ERR Protocol error: invalid multibulk length
          TOO_MANY_WORDS | ERR Protocol error: unauthenticated multibulk length
          ERR | ERR Protocol error: invalid bulk length
          IN_BLOCK | ERR Command not allowed inside a transaction
          NO_SUCH_KEY | ERR no such key
          NO_DATABASE | ERR DB index is out of range
          IN_CLUSTER_MODE | ERR SELECT is not allowed in cluster mode
          BAD_PAYLOAD_FRAME | ERR DUMP payload version or checksum are wrong
          BAD_PAYLOAD_CONTENT | ERR Bad data format
          NOT_REPLAYABLE | ERR 'XIDMPRECORD' cannot be replayed
          NO_SUCH_JOB | ERR there is no such job among the last 10
          FUTURE_TIMESTAMP | ERR that time is in the future
          REPLY_TOO_LONG | ERR the reply would be too long (limits.total-output-buffer): nothing was done, ask for less at once
          STILL_STOPPING | TRYAGAIN the last writes of the master are still being applied
          INDEX_BUILDING | TRYAGAIN the index is being built (7 % at one node); see FT.INFO
          TRY_AGAIN | TRYAGAIN Multiple keys request during rehashing of slot
          BUSY | BUSY Redis is busy running a script.
          BUSY_KEY | BUSYKEY Target key name already exists.
          OTHER | BUSYGROUP Consumer Group name already exists
          UNKNOWN | UNKNOWN The outcome is not known
          LOADING | LOADING Redis is loading the dataset in memory
          INCOMPLETE_COPY | LOADING Redis is loading the dataset in memory: this standby has no complete copy
          LOCK_TIMEOUT | LOCKTIMEOUT Another transaction has locked the data
          TOO_OLD | TOOOLD That data is not kept
          NO_PERMISSION | NOPERM No permissions to access a key
          OOM | OOM command not allowed when used memory > 'maxmemory'.
          NO_ROOM | MISCONF There is no room on disk for writes.
          WRONG_TYPE | WRONGTYPE Operation against a key holding the wrong kind of value
          NO_GROUP | NOGROUP No such key 's' or consumer group 'g'
          NO_LEASE | NOLEASE there is no such lease
          CHECKPOINT | CHECKPOINT it matches neither of the two values
          LOOP | LOOP a:1 belongs to this cluster or follows it
          SWITCHED | SWITCHED this cluster has stopped following
          INCOMPLETE | INCOMPLETE following has stopped
          MOVED | MOVED 3999 127.0.0.1:6381
          ASK | ASK 3999 127.0.0.1:6381
          CLUSTER_DOWN | CLUSTERDOWN The cluster is down
          MASTER_DOWN | MASTERDOWN Link with MASTER is down
          """)
  void aTextFromTheWireHasItsNarrowestKind(ErrorKind kind, String text) {
    assertEquals(kind, ErrorKind.of(text));
  }

  @Test
  void whatIsProducedIsRecognised() {
    Args args = Args.of(0, "a".getBytes(UTF_8), "b".getBytes(UTF_8));
    assertKind(ErrorKind.UNKNOWN_COMMAND, Errors.unknownCommand(args));
    assertKind(ErrorKind.UNKNOWN_SUBCOMMAND, Errors.unknownSubcommand(args));
    assertKind(ErrorKind.UNKNOWN_SUBCOMMAND, Errors.subcommandSyntax(args));
    assertKind(ErrorKind.ARITY, Errors.arity("GET"));
    assertKind(ErrorKind.REPLY_TOO_LONG, Errors.REPLY_TOO_LARGE);
    assertKind(ErrorKind.REPLY_TOO_LONG, Errors.REPLY_EXCEEDS_MEMORY);
    assertKind(ErrorKind.REPLIES_OVERLOAD, Errors.REPLIES_OVERLOAD);
    assertKind(ErrorKind.BUSY, Errors.OVERLOADED);
    assertKind(ErrorKind.PIECE_TOO_LONG, RedisString.PIECE_TOO_LONG);
    assertKind(ErrorKind.DUMP_TOO_LONG, DumpCommands.TOO_LARGE);
    assertKind(ErrorKind.WRONG_TYPE, CommandError.WRONG_TYPE);
    assertEquals(ErrorKind.TRY_AGAIN, ErrorKind.of(Errors.text(new RegionFailure.NotLeader(1))));
    assertEquals(ErrorKind.PAST_DEADLINE, ErrorKind.of(Errors.text(RegionFailure.PAST_DEADLINE)));
    assertEquals(ErrorKind.UNKNOWN, ErrorKind.of(Errors.text(new RegionFailure.Unknown("why"))));
    assertEquals(ErrorKind.LOCK_TIMEOUT, ErrorKind.of(Errors.text(new RegionFailure.LockTimeout())));
    assertEquals(ErrorKind.TOO_OLD, ErrorKind.of(Errors.text(new RegionFailure.TooOld())));
    assertEquals(ErrorKind.NO_ROOM, ErrorKind.of(Errors.text(new RegionFailure.DiskFull("why"))));
  }

  private static void assertKind(ErrorKind kind, CommandError error) {
    assertEquals(kind, ErrorKind.of(error.text()));
  }

  @Test
  void aSingleErrorIsAlsoOfItsCodeButNotTheReverse() {
    assertTrue(RespReply.error("ERR syntax error").is(ErrorKind.ERR));
    assertTrue(Errors.REPLIES_OVERLOAD.is(ErrorKind.BUSY));
    assertFalse(RespReply.error("ERR other").is(ErrorKind.SYNTAX));
    assertFalse(RespReply.simple("ERR syntax error").is(ErrorKind.SYNTAX));
  }

  @Test
  void anErrorThatAScriptHasRaisedIsNotTheRefusalOfTheScriptsOwnReply() {
    assertEquals(ErrorKind.ERR, ErrorKind.of(Errors.REPLY_TOO_LARGE.text() + " script: 0a, on @user_script:1."));
  }

  @Test
  void aReasonKeepsEveryCodeButErr() {
    assertEquals("syntax error", CommandError.SYNTAX.reason());
    assertEquals(Errors.OOM.text(), Errors.OOM.reason());
  }

  @Test
  void aDetailIsGivenExactlyWhereTheFormHasOne() {
    assertThrows(IllegalStateException.class, () -> ErrorKind.BUSY.text());
    assertThrows(IllegalStateException.class, () -> ErrorKind.SYNTAX.text("detail"));
  }
}
