package io.vertikv.server.config;

import io.vertikv.server.config.setting.Setting;
import io.vertikv.server.config.setting.SettingType;
import io.vertikv.server.config.setting.SettingValues;
import io.vertikv.server.config.setting.TextFormats;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;

/**
 * Where traces of commands go.
 *
 * @param endpoint empty: tracing is off
 * @param headers each is {@code name=value}
 */
public record TracingConfig(String endpoint, int oneIn, List<String> headers) {
  private static final String TRACES_PATH = "/v1/traces";

  static final Setting<String> ENDPOINT = Setting.of("tracing.endpoint", TextFormats.URL_OR_NOTHING, "",
      "URL of a collector that takes OTLP over HTTP, such as http://collector:4318. Empty: tracing is off.",
      "Without a path, " + TRACES_PATH + " is added.");
  static final Setting<Integer> ONE_IN = Setting.of("tracing.one-in", SettingType.integer(1, 1_000_000_000), "100",
      "One in so many commands on data is traced, chosen at random. 1: all.");
  static final Setting<List<String>> HEADERS = Setting
      .of("tracing.headers", SettingType.list(TextFormats.HEADER, 16), "",
          "HTTP headers for the collector, such as an API key.")
      .asSecret();

  static final List<Setting<?>> SETTINGS = List.of(ENDPOINT, ONE_IN, HEADERS);

  public TracingConfig {
    if (!endpoint.isEmpty() && !isUrl(endpoint))
      throw new IllegalArgumentException("tracing.endpoint = " + endpoint + ": its host or port is not valid");
  }

  private static boolean isUrl(String text) {
    try {
      return new URI(text).parseServerAuthority().getPort() <= 65_535;
    } catch (URISyntaxException _) {
      return false;
    }
  }

  static TracingConfig from(SettingValues values) {
    return new TracingConfig(values.get(ENDPOINT), values.get(ONE_IN), values.get(HEADERS));
  }

  public boolean isOn() { return !endpoint.isEmpty(); }

  /** The URL to which traces are posted. */
  public String url() {
    URI given = URI.create(endpoint);
    return given.getPath().length() > 1 ? endpoint : given.resolve(TRACES_PATH).toString();
  }

  /** The headers are secret. */
  @Override
  public String toString() { return "tracing to '" + endpoint + "' of one in " + oneIn; }
}
