package io.vertikv.proof.run;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** A connection to a server on this machine: blocking, pipelined by whoever sends before reading. RESP3's pushes and maps are {@link WireReply.Items}. */
public final class RespWire implements AutoCloseable {
  private static final int BUFFER_BYTES = 64 << 10;
  private static final int TIMEOUT_MILLIS = 60_000;

  private final Socket socket;
  private final InputStream in;
  private final OutputStream out;

  private RespWire(Socket socket) throws IOException {
    this.socket = socket;
    this.in = new BufferedInputStream(socket.getInputStream(), BUFFER_BYTES);
    this.out = new BufferedOutputStream(socket.getOutputStream(), BUFFER_BYTES);
  }

  public static RespWire connect(int port) throws IOException { return connect(port, TIMEOUT_MILLIS); }

  /** An answer that takes longer than this ends in an exception. */
  public static RespWire connect(int port, int timeoutMillis) throws IOException {
    Socket socket = new Socket();
    boolean connected = false;
    try {
      socket.setTcpNoDelay(true);
      socket.setSoTimeout(timeoutMillis);
      socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), timeoutMillis);
      RespWire wire = new RespWire(socket);
      connected = true;
      return wire;
    } finally {
      if (!connected) socket.close();
    }
  }

  /** The same, logged in as the default user. @param password empty: none is sent */
  public static RespWire connect(int port, int timeoutMillis, String password) throws IOException {
    RespWire wire = connect(port, timeoutMillis);
    try {
      if (!password.isEmpty() && wire.ask("AUTH", password) instanceof WireReply.Failure refused)
        throw new IOException("AUTH was refused: " + refused);
      return wire;
    } catch (IOException failed) {
      wire.close();
      throw failed;
    }
  }

  /** Stays in the buffer until {@link #flush}, or until that is full. */
  public void write(List<String> command) throws IOException {
    ascii("*" + command.size() + "\r\n");
    for (String argument : command) {
      ascii("$" + argument.length() + "\r\n");
      ascii(argument);
      ascii("\r\n");
    }
  }

  public void flush() throws IOException { out.flush(); }

  public WireReply ask(String... command) throws IOException {
    write(List.of(command));
    flush();
    return read();
  }

  public WireReply read() throws IOException { return read(line()); }

  /** Reads one reply of RESP2 and keeps nothing of it: tells all that is in its arrays, or the reply itself. */
  public void readEach(Consumer<WireReply> each) throws IOException {
    for (long left = 1; left > 0; left--) {
      String line = line();
      if (line.charAt(0) == '*' && !line.equals("*-1")) left += Long.parseLong(line.substring(1));
      else each.accept(read(line));
    }
  }

  private WireReply read(String line) throws IOException {
    String rest = line.substring(1);
    return switch (line.charAt(0)) {
      case '+' -> new WireReply.Text(rest);
      case '-' -> new WireReply.Failure(rest);
      case ':' -> new WireReply.Number(Long.parseLong(rest));
      case '$' -> rest.equals("-1") ? new WireReply.Nil() : new WireReply.Text(bulk(Integer.parseInt(rest)));
      case '_' -> new WireReply.Nil();
      case '%' -> items(2 * Integer.parseInt(rest));
      case '*', '>' -> rest.equals("-1") ? new WireReply.Nil() : items(Integer.parseInt(rest));
      default -> throw new TrialFailed("the server sent something that is no reply: " + line);
    };
  }

  @Override
  public void close() throws IOException { socket.close(); }

  private void ascii(String text) throws IOException { out.write(text.getBytes(StandardCharsets.ISO_8859_1)); }

  private WireReply items(int count) throws IOException {
    List<WireReply> values = new ArrayList<>(count);
    for (int i = 0; i < count; i++) values.add(read());
    return new WireReply.Items(values);
  }

  private String bulk(int length) throws IOException {
    byte[] bytes = in.readNBytes(length);
    if (bytes.length < length || in.read() < 0 || in.read() < 0) throw new EOFException("closed within a reply");
    return new String(bytes, StandardCharsets.ISO_8859_1);
  }

  private String line() throws IOException {
    StringBuilder line = new StringBuilder();
    for (int b = in.read(); b != '\r'; b = in.read()) {
      if (b < 0) throw new EOFException("closed by the server");
      line.append((char) b);
    }
    if (in.read() < 0) throw new EOFException("closed within a reply");
    if (line.isEmpty()) throw new TrialFailed("the server sent an empty line");
    return line.toString();
  }
}
