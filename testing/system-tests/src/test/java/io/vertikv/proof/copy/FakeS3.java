package io.vertikv.proof.copy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.vertikv.store.bytes.Digest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

/** One bucket with Object Lock, and a token service, on loopback. A test gives it faults. It checks no signatures. */
final class FakeS3 implements AutoCloseable {
  static final String BUCKET = "s3://bucket/";
  static final String ROLE_KEY = "KEYOFTHEROLE";
  private static final int PAGE_KEYS = 2;

  /** True: it has dealt with the request. */
  @FunctionalInterface
  interface Fault {
    boolean strikes(HttpExchange request) throws IOException;
  }

  final NavigableMap<String, byte[]> objects = new ConcurrentSkipListMap<>();
  final List<String> authorizations = new CopyOnWriteArrayList<>();
  volatile Fault fault = _ -> false;

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final CountDownLatch closed = new CountDownLatch(1);
  private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

  FakeS3() throws IOException {
    server.setExecutor(threads);
    server.createContext("/", request -> {
      try (request) {
        if (!fault.strikes(request)) serve(request);
      }
    });
    server.start();
  }

  /** Keeps the SDK of this process from looking for credentials or a region anywhere else. */
  static void useTestCredentials() {
    Map.of("aws.accessKeyId", "test", "aws.secretAccessKey", "test-secret", "aws.region", "eu-test-1",
        "aws.disableEc2Metadata", "true").forEach(System::setProperty);
  }

  String endpoint() { return "http://127.0.0.1:" + server.getAddress().getPort(); }

  private void serve(HttpExchange request) throws IOException {
    String path = request.getRequestURI().getPath();
    if (request.getRequestMethod().equals("POST")) {
      assumeRole(request);
      return;
    }
    authorizations.add(request.getRequestHeaders().getFirst("Authorization"));
    String key = path.replaceFirst("/bucket/?", "");
    if (!path.matches("/bucket(/.*)?")) refuse(request, 404, "NoSuchBucket", "The specified bucket does not exist");
    else if (key.isEmpty()) list(request);
    else if (request.getRequestMethod().equals("PUT")) put(request, key);
    else if (request.getRequestMethod().equals("GET") && !objects.containsKey(key))
      refuse(request, 404, "NoSuchKey", "The specified key does not exist");
    else if (request.getRequestMethod().equals("GET")) answer(request, 200, objects.get(key));
    else answer(request, objects.remove(key) == null ? 404 : 204, new byte[0]);
  }

  private void put(HttpExchange request, String key) throws IOException {
    byte[] content = request.getRequestBody().readAllBytes();
    if (request.getRequestHeaders().containsKey("x-amz-decoded-content-length")) content = withoutChunks(content);
    if (!Base64.getEncoder().encodeToString(Digest.MD5.of(content))
        .equals(request.getRequestHeaders().getFirst("Content-MD5"))) {
      refuse(request, 400, "InvalidRequest", "Object Lock needs a matching checksum header");
      return;
    }
    objects.put(key, content);
    answer(request, 200, new byte[0]);
  }

  /** A signed chunk is {@code hex size;signature CRLF bytes CRLF}. */
  private static byte[] withoutChunks(byte[] body) {
    String text = new String(body, StandardCharsets.ISO_8859_1);
    StringBuilder content = new StringBuilder();
    for (int at = 0, size = -1; size != 0;) {
      size = Integer.parseInt(text, at, text.indexOf(';', at), 16);
      int from = text.indexOf('\n', at) + 1;
      content.append(text, from, from + size);
      at = from + size + 2;
    }
    return content.toString().getBytes(StandardCharsets.ISO_8859_1);
  }

  private static String parameter(HttpExchange request, String name) {
    return Stream.of(request.getRequestURI().getQuery().split("&")).filter(each -> each.startsWith(name + "="))
        .map(each -> each.substring(name.length() + 1)).findFirst().orElse("");
  }

  private void list(HttpExchange request) throws IOException {
    List<String> keys = objects.tailMap(parameter(request, "continuation-token"), false).keySet().stream()
        .filter(key -> key.startsWith(parameter(request, "prefix"))).limit(PAGE_KEYS).toList();
    StringBuilder xml = new StringBuilder("<ListBucketResult>");
    for (String key : keys)
      xml.append("<Contents><Key>%s</Key><Size>%d</Size></Contents>".formatted(key, objects.get(key).length));
    if (keys.size() == PAGE_KEYS)
      xml.append(
          "<IsTruncated>true</IsTruncated><NextContinuationToken>" + keys.getLast() + "</NextContinuationToken>");
    answer(request, 200, xml + "</ListBucketResult>");
  }

  private static void assumeRole(HttpExchange request) throws IOException {
    String form = new String(request.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
    String action = form.replaceFirst(".*Action=(\\w+).*", "$1");
    answer(request, 200, "<" + action + "Response><" + action + "Result><Credentials><AccessKeyId>" + ROLE_KEY
        + "</AccessKeyId><SecretAccessKey>s</SecretAccessKey><SessionToken>t</SessionToken>"
        + "<Expiration>2999-01-01T00:00:00Z</Expiration></Credentials></" + action + "Result></" + action
        + "Response>");
  }

  /** Returns true, for a {@link Fault}. */
  static boolean refuse(HttpExchange request, int status, String code, String message) throws IOException {
    return answer(request, status, "<Error><Code>" + code + "</Code><Message>" + message + "</Message></Error>");
  }

  /** Returns true, for a {@link Fault}. */
  static boolean answer(HttpExchange request, int status, String text) throws IOException {
    request.getRequestBody().readAllBytes();
    answer(request, status, text.getBytes(StandardCharsets.UTF_8));
    return true;
  }

  private static void answer(HttpExchange request, int status, byte[] body) throws IOException {
    request.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
    request.getResponseBody().write(body);
  }

  /** Neither reads nor writes until the server is closed. Returns true, for a {@link Fault}. */
  boolean stall() {
    try {
      closed.await();
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
    return true;
  }

  @Override
  public void close() {
    closed.countDown();
    server.stop(0);
    threads.shutdownNow();
  }
}
