package io.vertikv.proof.sim.copy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.vertikv.redis.reply.RespReply;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.ReplyParts;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An open transaction reads or writes a value whose TTL ends before the commit. The sweep passes over a locked key, so the key's version stays. */
class ExpiredMeanwhileTest extends SitesFixture {
  /** Longer than the TTLs of these tests. */
  private static final int EXPIRING_MILLIS = 1_500;

  private Site site;
  private ClusterLink transaction;

  @BeforeEach
  void connect() {
    site = site("primary");
    transaction = link(site);
  }

  private void send(String... lines) throws IOException {
    for (String line : lines) transaction.call(List.of(line.split(" ", -1)));
  }

  @ParameterizedTest
  @CsvSource({"PESSIMISTIC, SET k v PX 1000, PERSIST k, GET k", "SNAPSHOT, SET k v PX 1000, PEXPIRE k 100000, GET k",
      "PESSIMISTIC, HSETEX k PX 1000 FIELDS 1 f v, HPERSIST k FIELDS 1 f, HGET k f",
      "PESSIMISTIC, RAW.SET k v PX 1000, RAW.SET k w, RAW.GET k"})
  void aValueThatAnotherClientHasFoundExpiredDoesNotComeBack(String mode, String create, String extend, String read)
      throws IOException {
    send(create, "BEGIN " + mode, "LOCK k", extend);
    world.pass(EXPIRING_MILLIS);
    assertInstanceOf(RespReply.Nil.class, call(site, read));

    assertRefused("CONFLICT", () -> send("COMMIT"));
    assertInstanceOf(RespReply.Nil.class, call(site, read));
  }

  /** A lease on expired keys stops the sweep, and so stands for the time until the sweep comes. */
  private void expireUnswept() throws IOException {
    call(site, "RETENTION CREATE unswept 60 EXPIRED");
    world.pass(EXPIRING_MILLIS);
  }

  @ParameterizedTest
  @CsvSource({"SET k v PX 1000, GET k, GET k", "SET k 1 PX 1000, INCR k, GET k", "SET k v PX 1000, DEL k, GET k",
      "HSETEX k PX 1000 FIELDS 1 f v, HGET k f, HGET k f", "HSETEX k PX 1000 FIELDS 1 f v, HGETALL k, HGET k f",
      "RAW.SET k v PX 1000, RAW.GET k, RAW.GET k", "RAW.SET k v PX 1000, RAW.SCAN a z, RAW.GET k"})
  void aTransactionThatHasFoundAValueAliveDoesNotTakeEffectAfterItsExpiry(String create, String use, String read)
      throws IOException {
    send(create, "BEGIN", use, "SET other v");
    expireUnswept();
    assertInstanceOf(RespReply.Nil.class, call(site, read));
    assertInstanceOf(RespReply.Nil.class, call(site, "GET other"));

    assertRefused("CONFLICT", () -> send("COMMIT"));
  }

  /** The third hash has lost its latest field, so its header knows only the mean of the deadlines. */
  @ParameterizedTest
  @ValueSource(strings = {"BEGIN;EXISTS k", "BEGIN;HLEN k", "HSETEX k PX 100000 FIELDS 1 g v;HDEL k g;BEGIN;TYPE k",
      "HSET k g v;BEGIN;HDEL k g;EXISTS k", "HSET k g v;BEGIN;PEXPIRE k 100000;HDEL k g;EXISTS k"})
  void aTransactionThatHasFoundAHashDoesNotTakeEffectAfterItsLastFieldHasExpired(String use) throws IOException {
    send("HSETEX k PX 1000 FIELDS 1 f v");
    send(use.split(";"));
    send("SET other v");
    expireUnswept();
    assertInstanceOf(RespReply.Nil.class, call(site, "HGET k f"));

    assertRefused("CONFLICT", () -> send("COMMIT"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"HSETEX k PX 1000 FIELDS 1 f v;HSET k g v;BEGIN",
      "HSETEX k PX 1000 FIELDS 1 f v;HSETEX k PX 100000 FIELDS 1 g v;BEGIN", "BEGIN;HSETEX k PX 1000 FIELDS 1 f v",
      "HSET k f v;BEGIN;HPEXPIRE k 1000 FIELDS 1 f"})
  void aHashThatOutlastsTheTransactionOrHasItsTtlsFromItCausesNoConflict(String begin) throws IOException {
    send(begin.split(";"));
    send("EXISTS k", "HLEN k", "SET other v");
    expireUnswept();
    send("COMMIT");
  }

  @Test
  void aReaderDoesNotSeeAValueTogetherWithAWriteAfterItsExpiry() throws IOException {
    send("SET k v PX 1000", "BEGIN", "GET k");
    expireUnswept();
    call(site, "SET other v");
    send("GET other");
    assertRefused("CONFLICT", () -> send("COMMIT"));
  }

  @Test
  void aReaderWhoseLastReadPrecedesTheExpiryCausesNoConflict() throws IOException {
    send("SET k v PX 1000", "BEGIN", "GET k", "GET other");
    expireUnswept();
    send("COMMIT");
  }

  @ParameterizedTest
  @CsvSource({"PESSIMISTIC, LOCK k;GET k", "PESSIMISTIC, GET k;LOCK k", "PESSIMISTIC, INCR k", "PESSIMISTIC, DEL k",
      "SNAPSHOT, GET k;LOCK k"})
  void aTransactionDoesNotTakeEffectAfterTheExpiryOfALockedKey(String mode, String use) throws IOException {
    send("SET k 1 PX 1000", "BEGIN " + mode);
    send(use.split(";"));
    send("SET other v");
    world.pass(EXPIRING_MILLIS);
    assertInstanceOf(RespReply.Nil.class, call(site, "GET k"));
    assertInstanceOf(RespReply.Nil.class, call(site, "GET other"));

    assertRefused("CONFLICT", () -> send("COMMIT"));
  }

  @Test
  void aReaderDoesNotSeeALockedValueTogetherWithAWriteAfterItsExpiry() throws IOException {
    send("SET k v PX 1000", "BEGIN", "LOCK k", "GET k");
    world.pass(EXPIRING_MILLIS);
    call(site, "SET other v");
    send("GET other");
    assertRefused("CONFLICT", () -> send("COMMIT"));
  }

  @ParameterizedTest
  @CsvSource({"PESSIMISTIC, LOCK k", "SNAPSHOT, GET k"})
  void aLockWithoutAReadOrAReadOfASnapshotCausesNoConflict(String mode, String use) throws IOException {
    send("SET k v PX 1000", "BEGIN " + mode, use, "SET other v");
    expireUnswept();
    send("COMMIT");
    assertEquals("v", text(site, "GET other"));
  }

  @Test
  void aValueThatWasReadUnderALockIsNotWrittenBackAfterItsExpiry() throws IOException {
    send("SET k v PX 1000", "BEGIN", "LOCK k", "GET k");
    world.pass(EXPIRING_MILLIS);
    send("GET other", "SET k v");
    assertRefused("CONFLICT", () -> send("COMMIT"));
  }

  /** The last two would be a reading of a monotonic clock, and an overflow. */
  @ParameterizedTest
  @ValueSource(strings = {"PX 100000", "PXAT 4611686018427387904", "PXAT 9223372036854775807"})
  void aTtlThatOutlastsTheTransactionCausesNoConflict(String ttl) throws IOException {
    send("SET k v " + ttl, "BEGIN PESSIMISTIC", "PERSIST k");
    world.pass(EXPIRING_MILLIS);
    send("COMMIT");
    assertEquals(-1, ReplyParts.integer(call(site, "PTTL k")));
  }

  @Test
  void aKeyThatHadExpiredBeforeItWasReadCausesNoConflict() throws IOException {
    send("SET k v PX 1000");
    ClusterLink locker = link(site);
    locker.call("BEGIN");
    locker.call("LOCK", "k");
    world.pass(EXPIRING_MILLIS);
    send("BEGIN");
    locker.call("ROLLBACK");
    send("LOCK k", "SET k w NX", "COMMIT");
    assertEquals("w", text(site, "GET k"));
  }

  @Test
  void aWriteOnASnapshotThatKeepsTheTtlCausesNoConflict() throws IOException {
    send("SET k 1 PX 1000", "BEGIN SNAPSHOT", "INCR k", "SET other v");
    expireUnswept();
    send("COMMIT");
    assertEquals("v", text(site, "GET other"));
    assertInstanceOf(RespReply.Nil.class, call(site, "GET k"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"SET k w", "SET k w EX 100", "SETEX k 100 w", "PSETEX k 100000 w", "MSET k w other v"})
  void aWriteThatUsesNoOldValueCausesNoConflict(String write) throws IOException {
    send("SET k v PX 1000", "BEGIN PESSIMISTIC", write);
    world.pass(EXPIRING_MILLIS);
    send("COMMIT");
    assertEquals("w", text(site, "GET k"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"SET k w XX", "SET k w GET", "SET k w IFEQ v", "GETSET k w"})
  void aWriteThatUsesTheOldValueDoesNotCommitAfterItsExpiry(String write) throws IOException {
    send("SET k v PX 1000", "BEGIN PESSIMISTIC", write);
    world.pass(EXPIRING_MILLIS);
    assertRefused("CONFLICT", () -> send("COMMIT"));
  }

  @Test
  void aDeletionOnASnapshotCausesNoConflict() throws IOException {
    send("SET k v PX 1000", "BEGIN SNAPSHOT", "DEL k", "SET other v");
    expireUnswept();
    send("COMMIT");
    assertEquals("v", text(site, "GET other"));
  }

  @Test
  void aTtlThatTheTransactionHasSetItselfCausesNoConflict() throws IOException {
    send("BEGIN", "SET k v PX 1000", "PERSIST k");
    world.pass(EXPIRING_MILLIS);
    send("COMMIT");
    assertEquals("v", text(site, "GET k"));
  }
}
