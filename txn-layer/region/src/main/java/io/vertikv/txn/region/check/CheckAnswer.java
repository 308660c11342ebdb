package io.vertikv.txn.region.check;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import java.nio.charset.StandardCharsets;

/**
 * A store's reply to a {@link CheckRequest}.
 *
 * <pre>
 * version u8 = 1 | kind u8, its position in Kind | text sized, in UTF-8
 * </pre>
 *
 * @param text a clause that follows "store N"
 */
record CheckAnswer(Kind kind, String text) {
  static final CheckAnswer BEHIND = new CheckAnswer(Kind.BEHIND, "has no snapshot at the index of the check");
  static final CheckAnswer READING = new CheckAnswer(Kind.READING, "has stopped answering");
  static final CheckAnswer QUARANTINED = new CheckAnswer(Kind.QUARANTINED, "has quarantined its replica");
  static final CheckAnswer NOTED = new CheckAnswer(Kind.NOTED, "has noted the result");
  static final CheckAnswer ABSENT = failed("has no replica in service");
  static final CheckAnswer OTHER_KEYS = failed("reads its replica for another leader");
  static final CheckAnswer KEPT = failed("keeps its replica, because the region needs it or has changed");
  private static final int VERSION = 1;

  enum Kind {
    /** Not final: the replica may still reach the index. */
    BEHIND,
    /** Not final: the snapshot is being read, or waits for its turn. */
    READING,
    /** Two replicas hold the same data if the texts are equal. */
    CHECKSUM,
    DAMAGED,
    /** The damage is in the store's own records, which a new replica would not repair. */
    STORE_DAMAGED,
    QUARANTINED,
    /** It says nothing about the data. */
    FAILED,
    /** The reply to {@link CheckRequest.Equal}. */
    NOTED
  }

  static CheckAnswer failed(String why) { return new CheckAnswer(Kind.FAILED, why); }

  boolean isFinal() { return kind != Kind.BEHIND && kind != Kind.READING; }

  byte[] encode() {
    return new ByteWriter().u8(VERSION).u8(kind.ordinal()).sized(text.getBytes(StandardCharsets.UTF_8)).toByteArray();
  }

  /** @throws MalformedBytes if it is no such answer */
  static CheckAnswer decode(byte[] payload) {
    ByteReader in = new ByteReader(payload);
    int version = in.u8();
    int kind = in.u8();
    if (version != VERSION || kind >= Kind.values().length)
      throw new MalformedBytes("an answer of version " + version + " and kind " + kind);
    CheckAnswer answer = new CheckAnswer(Kind.values()[kind], in.text());
    in.expectEnd();
    return answer;
  }
}
