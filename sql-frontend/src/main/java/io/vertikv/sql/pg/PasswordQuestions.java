package io.vertikv.sql.pg;

import io.vertikv.sql.login.ClusterLogin;

/** The messages that ask a client to prove who it is. */
record PasswordQuestions(MessageInbox in, MessageOutbox out) implements ClusterLogin.Questions {
  private static final int CLEARTEXT_PASSWORD = 3;
  private static final int SASL = 10;
  private static final int SASL_CONTINUE = 11;
  private static final int SASL_FINAL = 12;

  private PgMessage ask(int code, String text) {
    out.send('R', body -> body.appendInt(code).appendString(text));
    out.flush();
    PgMessage answer = in.take();
    if (answer.type() != 'p') throw PgMessage.violation("expected password response");
    return answer;
  }

  @Override
  public String password() { return ask(CLEARTEXT_PASSWORD, "").string(); }

  @Override
  public String scramFirst() { return SaslResponses.first(ask(SASL, SaslResponses.MECHANISM + "\0\0")); }

  @Override
  public String scramFinal(String challenge) { return SaslResponses.next(ask(SASL_CONTINUE, challenge)); }

  @Override
  public void scramAccepted(String serverSignature) {
    out.send('R', body -> body.appendInt(SASL_FINAL).appendString("v=" + serverSignature));
  }
}
