package io.vertikv.proof.copies;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * One bucket of S3 on loopback, whose objects are files. It checks no signatures. It notes when each part of a backup is moved, and can
 * hold or refuse parts, so that a fault meets a job at a known point. Any thread.
 */
final class MeteredS3 implements AutoCloseable {
  static final String REFUSAL = "AccessDenied";
  private static final String BUCKET = "/bucket";
  private static final int OK = 200;
  private static final int NO_CONTENT = 204;
  private static final int FORBIDDEN = 403;
  private static final int NOT_FOUND = 404;
  /** Longer than the trial holds a request. */
  private static final int CLIENT_TIMEOUT_SECONDS = 900;

  /** A part was written or read. */
  private record PartMove(String key, long bytes) {}

  private final Path folder;
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final HttpServer server;
  private final NavigableMap<String, Long> sizes = new ConcurrentSkipListMap<>();
  // This object's lock guards the following fields.
  private final List<PartMove> moves = new ArrayList<>();
  private long allowedBytes = Long.MAX_VALUE;
  private boolean refuses;
  private int held;

  MeteredS3(Path folder) throws IOException {
    this.folder = folder;
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setExecutor(threads);
    server.createContext(BUCKET, request -> {
      try (request) {
        serve(request);
      } catch (InterruptedException closed) {
        Thread.currentThread().interrupt();
      }
    });
    server.start();
  }

  /** The words that make a backup or a restore a job with this bucket. */
  List<Object> jobOptions() {
    return List.of("s3:/" + BUCKET + "/backups", "--on-nodes", "--send-credentials", "--s3-endpoint",
        "http://127.0.0.1:" + server.getAddress().getPort(), "--s3-region", "eu-test-1", "--s3-timeout",
        CLIENT_TIMEOUT_SECONDS, "--cpu-percent", 100);
  }

  /** Lets parts pass until they have at least so many bytes, and holds the later ones. */
  synchronized void allow(long bytes) {
    allowedBytes = bytes;
    notifyAll();
  }

  /** Lets so many bytes of parts pass, and refuses all later parts. */
  synchronized void refuseAfter(long bytes) {
    refuses = true;
    allow(bytes);
  }

  synchronized boolean holdsAPart() { return allowedBytes <= 0 && held > 0; }

  /** How many times a part has been moved so far, which names a moment for the following methods. */
  synchronized int moveCount() {
    return moves.size();
  }

  synchronized long bytesMovedSince(int moment) { return moves.stream().skip(moment).mapToLong(PartMove::bytes).sum(); }

  /** The size of the present parts that were not written or read after the moment. */
  synchronized long bytesUntouchedSince(int moment) {
    Map<String, Long> untouched = parts();
    moves.stream().skip(moment).forEach(move -> untouched.remove(move.key));
    return untouched.values().stream().mapToLong(Long::longValue).sum();
  }

  /** A copy of the sizes of the present parts, by key. */
  Map<String, Long> parts() {
    Map<String, Long> parts = new TreeMap<>(sizes);
    parts.keySet().removeIf(key -> !isPart(key));
    return parts;
  }

  Set<String> keys() { return new TreeSet<>(sizes.keySet()); }

  private static boolean isPart(String key) { return key.contains("/part-"); }

  /** Blocks while parts are held. False: the part is refused. */
  private synchronized boolean admits(String key, long bytes) throws InterruptedException {
    if (!isPart(key)) return true;
    held++;
    while (allowedBytes <= 0 && !refuses) wait();
    held--;
    if (allowedBytes <= 0) return false;
    allowedBytes -= bytes;
    moves.add(new PartMove(key, bytes));
    return true;
  }

  private void serve(HttpExchange request) throws IOException, InterruptedException {
    String key = request.getRequestURI().getPath().replaceFirst(BUCKET + "/?", "");
    Path file = folder.resolve(URLEncoder.encode(key, StandardCharsets.UTF_8));
    if (key.isEmpty()) list(request);
    else if (request.getRequestMethod().equals("PUT")) put(request, key, file);
    else if (request.getRequestMethod().equals("GET")) get(request, key, file);
    else delete(request, key, file);
  }

  private void list(HttpExchange request) throws IOException {
    String prefix = request.getRequestURI().getQuery().replaceFirst("(?:.*\\bprefix=([^&]*))?.*", "$1");
    StringBuilder xml = new StringBuilder("<ListBucketResult>");
    sizes.forEach((key, size) -> {
      if (key.startsWith(prefix)) xml.append("<Contents><Key>" + key + "</Key><Size>" + size + "</Size></Contents>");
    });
    answer(request, OK, (xml + "</ListBucketResult>").getBytes(StandardCharsets.UTF_8));
  }

  private void put(HttpExchange request, String key, Path file) throws IOException, InterruptedException {
    byte[] content = request.getRequestHeaders().containsKey("x-amz-decoded-content-length")
        ? joinChunks(request.getRequestBody())
        : request.getRequestBody().readAllBytes();
    if (!admits(key, content.length)) {
      refuse(request, FORBIDDEN, REFUSAL);
      return;
    }
    Files.write(file, content);
    sizes.put(key, (long) content.length);
    answer(request, OK, new byte[0]);
  }

  /** A signed chunk is {@code hex size;signature CRLF bytes CRLF}, and the last one is empty. */
  private static byte[] joinChunks(InputStream body) throws IOException {
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    for (int size = -1; size != 0; readLine(body)) {
      size = Integer.parseInt(readLine(body).split("[;\r]", 2)[0], 16);
      content.writeBytes(body.readNBytes(size));
    }
    body.transferTo(OutputStream.nullOutputStream());
    return content.toByteArray();
  }

  private static String readLine(InputStream body) throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = body.read(); next != '\n'; next = body.read()) {
      if (next < 0) throw new EOFException("the request is cut short");
      line.append((char) next);
    }
    return line.toString();
  }

  private void get(HttpExchange request, String key, Path file) throws IOException, InterruptedException {
    Long size = sizes.get(key);
    if (size == null) refuse(request, NOT_FOUND, "NoSuchKey");
    else if (admits(key, size)) answer(request, OK, Files.readAllBytes(file));
    else refuse(request, FORBIDDEN, REFUSAL);
  }

  private void delete(HttpExchange request, String key, Path file) throws IOException {
    sizes.remove(key);
    Files.deleteIfExists(file);
    answer(request, NO_CONTENT, new byte[0]);
  }

  private static void refuse(HttpExchange request, int status, String code) throws IOException {
    answer(request, status,
        ("<Error><Code>" + code + "</Code><Message>the trial refuses</Message></Error>")
            .getBytes(StandardCharsets.UTF_8));
  }

  private static void answer(HttpExchange request, int status, byte[] body) throws IOException {
    request.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
    if (body.length > 0) request.getResponseBody().write(body);
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }
}
