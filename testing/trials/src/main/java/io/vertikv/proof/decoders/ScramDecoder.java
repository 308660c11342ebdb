package io.vertikv.proof.decoders;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertikv.proof.decoders.TestedDecoder.MemoryBound;
import io.vertikv.proof.decoders.TestedDecoder.Vocabulary;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.resp.acl.RuleText;
import io.vertikv.resp.acl.ScramExchange;
import io.vertikv.resp.acl.User;
import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.memory.RunningWork;
import io.vertikv.sql.pg.MessageCutter;
import io.vertikv.sql.pg.PgMessage;
import io.vertikv.sql.pg.SaslResponses;
import io.vertikv.store.bytes.Digest;
import io.vertx.core.buffer.Buffer;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.random.RandomGenerator;
import javax.crypto.Mac;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * A login to SQL by SCRAM-SHA-256, from the client's messages to the check of its proof. The samples are those of a client that knows the
 * password, and mostly signs after the damage (RFC 5802, section 3).
 */
final class ScramDecoder {
  private static final String PASSWORD = "pencil";
  private static final byte[] SERVER_NONCE = new byte[18];
  private static final int HEADER_LENGTH = "n,,".length();

  private final User user = User.ofPassword(OperatorFileDecoders.catalog(), PASSWORD);
  /** The end of each challenge, which has the salt and the iterations. */
  private final String parameters;
  private final byte[] clientKey;

  private ScramDecoder() {
    String challenge = new ScramExchange(user.name(), "n,,n=,r=a", SERVER_NONCE).challenge();
    parameters = challenge.substring(challenge.indexOf(",s="));
    String[] values = parameters.split(",.=", -1);
    try {
      byte[] salted = SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256").generateSecret(new PBEKeySpec(
          PASSWORD.toCharArray(), Base64.getDecoder().decode(values[1]), Integer.parseInt(values[2]), 256))
          .getEncoded();
      clientKey = hmac(salted, "Client Key");
    } catch (GeneralSecurityException absent) {
      throw new IllegalStateException("this Java lacks PBKDF2", absent);
    }
  }

  static TestedDecoder exchanges() {
    return new TestedDecoder(new ScramDecoder()::sample,
        Vocabulary.of(", ,, = n= r= c= p= ,p= a=user m=1 p=tls-server-end-point =2C \n \0 \302\205 \303 \377",
            LengthForm.BIG_ENDIAN, LengthForm.DECIMAL),
        List.of(SqlError.class, CommandError.class), new MemoryBound(256 << 10, 64));
  }

  /** In the texts, characters stand for bytes. */
  private DecoderSample sample(RandomGenerator random) {
    String header = random.nextBoolean() ? "n,," : "y,,";
    String clientNonce = "r=a" + base64(Draws.bytes(18, random));
    String extension = random.nextBoolean() ? "" : ",x=extension";
    String first = header + "n=" + (random.nextBoolean() ? "" : "name") + "," + clientNonce + extension;
    String nonce = clientNonce + base64(SERVER_NONCE);
    String unsigned = "c=" + base64(header.getBytes(ISO_8859_1)) + "," + nonce + extension;
    DecoderSample.Call call = SqlSamples.inConnection(this::logIn);
    return switch (random.nextInt(4)) {
      case 0 -> new DecoderSample("first message", first.getBytes(ISO_8859_1),
          damaged -> stream(RuleText.of(damaged), signed(RuleText.of(damaged), nonce, unsigned)), call);
      case 1 -> new DecoderSample("final message before its proof", unsigned.getBytes(ISO_8859_1),
          damaged -> stream(first, signed(first, nonce, RuleText.of(damaged))), call);
      case 2 -> new DecoderSample("final message", signed(first, nonce, unsigned).getBytes(ISO_8859_1),
          damaged -> stream(first, RuleText.of(damaged)), call);
      default -> new DecoderSample("stream", stream(first, signed(first, nonce, unsigned)), call);
    };
  }

  private String signed(String first, String nonce, String unsigned) {
    byte[] proof = hmac(Digest.SHA_256.of(clientKey),
        first.substring(Math.min(first.length(), HEADER_LENGTH)) + "," + nonce + parameters + "," + unsigned);
    for (int i = 0; i < proof.length; i++) proof[i] ^= clientKey[i];
    return unsigned + ",p=" + base64(proof);
  }

  private static byte[] hmac(byte[] key, String text) {
    try {
      Mac mac = Mac.getInstance("HmacSHA256");
      mac.init(new SecretKeySpec(key, mac.getAlgorithm()));
      return mac.doFinal(text.getBytes(ISO_8859_1));
    } catch (GeneralSecurityException absent) {
      throw new IllegalStateException("this Java lacks HMAC", absent);
    }
  }

  private static String base64(byte[] bytes) { return Base64.getEncoder().encodeToString(bytes); }

  private static byte[] stream(String first, String last) {
    return SqlMessageDecoder
        .framed(List.of(Buffer.buffer().appendInt(SqlMessageDecoder.PROTOCOL_3_0).appendString("user\0default\0\0"),
            Buffer.buffer("pSCRAM-SHA-256\0").appendInt(first.length()).appendBytes(first.getBytes(ISO_8859_1)),
            Buffer.buffer("p").appendBytes(last.getBytes(ISO_8859_1))));
  }

  private void logIn(DecoderInput input) {
    List<PgMessage> answers = new ArrayList<>();
    MessageCutter cutter = new MessageCutter(RunningWork::hold, _ -> true, answers::add);
    for (byte[] piece : input.pieces()) {
      Buffer bytes = Buffer.buffer(piece);
      for (int at = 0; at < piece.length;) at = cutter.take(bytes, at);
    }
    if (answers.size() < 2) throw new CommandError("ERR the client has not answered");
    ScramExchange exchange = new ScramExchange(user.name(), atNode(SaslResponses.first(answers.get(0))), SERVER_NONCE);
    if (exchange.verify(user, atNode(SaslResponses.next(answers.get(1)))) == null)
      throw new CommandError("WRONGPASS the proof is wrong");
  }

  /** A node gets the text as the argument of a command. */
  private static String atNode(String text) {
    return RuleText.of(text.getBytes(UTF_8));
  }
}
