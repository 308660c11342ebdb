package io.vertikv.tools.backup;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;

/** A proxy in front of S3 explains its errors in plain text or HTML, which the SDK drops. This wraps the text in S3's XML. */
final class PlainErrors implements ExecutionInterceptor {
  private static final int BYTES_MAX = 64 << 10;

  @Override
  public Optional<InputStream> modifyHttpResponseContent(Context.ModifyHttpResponse response,
      ExecutionAttributes attributes) {
    return response.httpResponse().isSuccessful()
        ? response.responseBody()
        : response.responseBody().map(PlainErrors::asXml);
  }

  private static InputStream asXml(InputStream body) {
    try (body) {
      String text = new String(body.readNBytes(BYTES_MAX), StandardCharsets.UTF_8);
      if (!text.contains("<Error"))
        text = "<Error><Message>" + text.replaceAll("<[^<>]*>", " ").replaceAll("[<>&\\s\\p{Cc}]+", " ")
            + "</Message></Error>";
      return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
    } catch (IOException broken) {
      throw new UncheckedIOException(broken);
    }
  }
}
