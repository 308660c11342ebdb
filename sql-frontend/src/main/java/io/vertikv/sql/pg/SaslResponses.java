package io.vertikv.sql.pg;

import io.vertikv.sql.type.TextForm;

/** Takes the texts of SCRAM out of a client's messages. A node checks them. */
public final class SaslResponses {
  static final String MECHANISM = "SCRAM-SHA-256";

  private SaslResponses() {}

  /** Of a SASLInitialResponse. */
  public static String first(PgMessage answer) {
    if (!answer.string().equals(MECHANISM)) throw PgMessage.violation("the only SASL mechanism is " + MECHANISM);
    return TextForm.utf8(answer.bytes(answer.integer()));
  }

  /** Of a SASLResponse. */
  public static String next(PgMessage answer) {
    return TextForm.utf8(answer.bytes(answer.size()));
  }
}
