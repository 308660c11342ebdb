package io.vertikv.proof.volume;

import io.vertikv.proof.run.Credentials;
import io.vertikv.proof.run.TrialFailed;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.LongUnaryOperator;

/**
 * A connection that sends batches of one command for {@link SeededKeys}, and checks each reply. It allocates nothing for a command, because
 * it shares the processors with the node that it measures.
 */
public final class KeyPipeline implements AutoCloseable {
  public enum Verb {
    SET, GET, DEL
  }

  static final int TIMEOUT_MILLIS = 600_000;
  private static final int BUFFER_BYTES = 64 << 10;
  private static final int LINE_BYTES_MAX = 512;
  private static final byte[] END = ascii("\r\n");
  private static final byte[] OK = ascii("+OK\r\n");
  private static final byte[] DELETED = ascii(":1\r\n");
  private static final byte[] ABSENT = ascii(":0\r\n");
  private static final byte[] LARGE_HEADER = ascii("$" + SeededKeys.LARGE_BYTES + "\r\n");
  private static final byte[] SMALL_HEADER = ascii("$" + SeededKeys.SMALL_BYTES + "\r\n");

  private final Socket socket;
  private final InputStream in;
  private final Verb verb;
  private final SeededKeys keys;
  private final byte[] commandStart;
  private final byte[] requests;
  private final byte[] line = new byte[LINE_BYTES_MAX];
  private final byte[] received = new byte[SeededKeys.LARGE_BYTES + END.length];
  private final byte[] expected = new byte[received.length];
  private int lineBytes;

  private KeyPipeline(Socket socket, Verb verb, SeededKeys keys, int batchMax) throws IOException {
    this.socket = socket;
    this.verb = verb;
    this.keys = keys;
    in = new BufferedInputStream(socket.getInputStream(), BUFFER_BYTES);
    commandStart = ascii(
        "*" + (verb == Verb.SET ? 3 : 2) + "\r\n$3\r\n" + verb + "\r\n$" + keys.nameBytes() + "\r\n" + keys.prefix());
    int valueBytes = verb == Verb.SET ? LARGE_HEADER.length + received.length : 0;
    requests = new byte[batchMax * (commandStart.length + SeededKeys.DIGITS + END.length + valueBytes)];
  }

  static KeyPipeline connect(int port, Credentials login, Verb verb, SeededKeys keys, int batchMax) throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
    try {
      socket.setTcpNoDelay(true);
      socket.setSoTimeout(TIMEOUT_MILLIS);
      KeyPipeline pipeline = new KeyPipeline(socket, verb, keys, batchMax);
      if (login.isNeeded()) pipeline.logIn(login);
      return pipeline;
    } catch (IOException failed) {
      socket.close();
      throw failed;
    }
  }

  private void logIn(Credentials login) throws IOException {
    StringBuilder command = new StringBuilder("*" + login.auth().size() + "\r\n");
    for (String word : login.auth())
      command.append('$').append(word.length()).append("\r\n").append(word).append("\r\n");
    socket.getOutputStream().write(ascii(command.toString()));
    readLine();
    if (!lineIs(OK)) throw new IOException("AUTH was refused: " + lineText());
  }

  /**
   * Sends one batch and reads its replies.
   *
   * @param indexes gives the key for each position from {@code first} on
   * @return an error that the node has replied; empty if there was none
   * @throws TrialFailed if another reply is wrong
   */
  Optional<String> exchange(LongUnaryOperator indexes, long first, int count) throws IOException {
    int bytes = 0;
    for (int i = 0; i < count; i++) bytes = putCommand(indexes.applyAsLong(first + i), bytes);
    socket.getOutputStream().write(requests, 0, bytes);
    String error = null;
    for (int i = 0; i < count; i++) {
      readLine();
      if (line[0] == '-') error = lineText();
      else checkReply(indexes.applyAsLong(first + i));
    }
    return Optional.ofNullable(error);
  }

  private int putCommand(long index, int offset) {
    int end = put(END, keys.putDigits(index, requests, put(commandStart, offset)));
    return verb == Verb.SET ? put(END, keys.putValue(index, requests, put(header(index), end))) : end;
  }

  private int put(byte[] part, int offset) {
    System.arraycopy(part, 0, requests, offset, part.length);
    return offset + part.length;
  }

  private byte[] header(long index) { return keys.isLarge(index) ? LARGE_HEADER : SMALL_HEADER; }

  private void checkReply(long index) throws IOException {
    boolean right = switch (verb) {
      case SET -> lineIs(OK);
      case GET -> lineIs(header(index)) && readsValueOf(index);
      // A batch is sent again after an error, when some of its keys are gone.
      case DEL -> lineIs(DELETED) || lineIs(ABSENT);
    };
    if (right) return;
    byte[] digits = new byte[SeededKeys.DIGITS];
    keys.putDigits(index, digits, 0);
    throw new TrialFailed(verb + " " + keys.prefix() + new String(digits, StandardCharsets.US_ASCII) + " (key " + index
        + ") has a wrong reply, which begins with " + lineText());
  }

  private boolean readsValueOf(long index) throws IOException {
    int bytes = keys.putValue(index, expected, 0);
    if (in.readNBytes(received, 0, bytes + END.length) < bytes + END.length) throw closedByNode();
    return Arrays.equals(received, 0, bytes, expected, 0, bytes);
  }

  /** Keeps the beginning of a line that is too long. */
  private void readLine() throws IOException {
    lineBytes = 0;
    int next;
    do {
      next = in.read();
      if (next < 0) throw closedByNode();
      if (lineBytes < line.length) line[lineBytes++] = (byte) next;
    } while (next != '\n');
  }

  private boolean lineIs(byte[] wanted) { return Arrays.equals(line, 0, lineBytes, wanted, 0, wanted.length); }

  private String lineText() { return new String(line, 0, lineBytes, StandardCharsets.ISO_8859_1).strip(); }

  private static EOFException closedByNode() { return new EOFException("the node has closed the connection"); }

  private static byte[] ascii(String text) { return text.getBytes(StandardCharsets.US_ASCII); }

  @Override
  public void close() throws IOException { socket.close(); }
}
