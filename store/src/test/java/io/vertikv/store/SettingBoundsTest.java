package io.vertikv.store;

import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.vertikv.store.admission.AdmissionLimits;
import io.vertikv.store.group.GroupLimits;
import io.vertikv.store.group.WriteBehind;
import io.vertikv.store.raftlog.RaftLogConfig;
import io.vertikv.store.raftlog.writer.LogWriterConfig;
import io.vertikv.store.raftlog.writer.SyncMode;
import io.vertikv.store.rpc.LoopPlacement;
import io.vertikv.store.rpc.RpcConfig;
import io.vertikv.store.rpc.StoreAddress;
import io.vertikv.store.rpc.StoreIdentity;
import io.vertikv.store.rpc.link.Exchange;
import io.vertikv.store.snapshot.SnapshotConfig;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.store.version.Feature;
import io.vertikv.store.version.NodeVersion;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The records of the module's settings take the value at each bound, and refuse the next one beyond it. */
class SettingBoundsTest {
  private static Arguments least(String name, int bound, IntFunction<Object> make) {
    return arguments(name, bound, bound - 1, make);
  }

  private static Arguments most(String name, int bound, IntFunction<Object> make) {
    return arguments(name, bound, bound + 1, make);
  }

  static Stream<Arguments> log() {
    return Stream.of(least("segmentBytes", 4096, n -> new RaftLogConfig(n, 4096, 0, 2, 1024)),
        most("segmentBytes", 1 << 30, n -> new RaftLogConfig(n, 4096, 0, 2, 1024)),
        least("bufferBytes", 4096, n -> new RaftLogConfig(4096, n, 0, 2, 1024)),
        least("cacheBytesMax", 0, n -> new RaftLogConfig(4096, 4096, n, 2, 1024)),
        least("rewriteAboveSegments", 2, n -> new RaftLogConfig(4096, 4096, 0, n, 1024)),
        least("rewriteBytesMax", 1024, n -> new RaftLogConfig(4096, 4096, 0, 2, n)),
        least("queueBytesMax", 4096, n -> new LogWriterConfig(SyncMode.NEVER, n, 4096, 1)),
        least("batchBytesMax", 4096, n -> new LogWriterConfig(SyncMode.NEVER, 4096, n, 1)),
        most("batchBytesMax", 256 << 20, n -> new LogWriterConfig(SyncMode.NEVER, 4096, n, 1)),
        least("retryMillis", 1, n -> new LogWriterConfig(SyncMode.NEVER, 4096, 4096, n)),
        most("retryMillis", 10_000, n -> new LogWriterConfig(SyncMode.NEVER, 4096, 4096, n)),
        least("sync interval", 1, SyncMode.Interval::new), most("sync interval", 60_000, SyncMode.Interval::new));
  }

  static Stream<Arguments> groups() {
    return Stream.of(least("applyTasksMax", 1, n -> new GroupLimits(n, 1, 1, 1, 0, 0)),
        least("applyBytesMax", 1, n -> new GroupLimits(1, n, 1, 1, 0, 0)),
        least("heldBytesMax", 1, n -> new GroupLimits(1, 1, n, 1, 0, 0)),
        least("loadBytesMax", 1, n -> new GroupLimits(1, 1, 1, n, 0, 0)),
        least("laggardBytesMin", 0, n -> new GroupLimits(1, 1, 1, 1, n, 0)),
        least("quiesceAfterMillis", 0, n -> new GroupLimits(1, 1, 1, 1, 0, n)),
        least("bytesMax", 0, n -> new WriteBehind(n, 0)), least("delayNanos", 0, n -> new WriteBehind(0, n)),
        least("extendedBytesMax", 9, n -> new WriteBehind(9, 0, n, 1)),
        least("delaysMax", 1, n -> new WriteBehind(0, 0, 0, n)),
        least("transfers", 1, n -> SnapshotConfig.of(0, n, 0)),
        most("transfers", SnapshotConfig.TRANSFERS_MAX, n -> SnapshotConfig.of(0, n, 0)),
        least("queueMillis", 0, n -> new AdmissionLimits(n, 1, 1)),
        least("bytesMin", 1, n -> new AdmissionLimits(0, n, 1)),
        least("bytesAtRest", 9, n -> new AdmissionLimits(0, 9, n)));
  }

  private static Exchange exchangeOf(int loops) {
    return new Exchange(new StoreIdentity(0, 1, 1), RpcConfig.defaults(), LoopPlacement.FIRST, loops);
  }

  static Stream<Arguments> peers() {
    NodeVersion newest = new NodeVersion("", Feature.NEWEST);
    return Stream.of(least("host", 1, n -> new StoreAddress("h".repeat(n), 1)),
        least("port", 1, n -> new StoreAddress("h", n)), most("port", 0xFFFF, n -> new StoreAddress("h", n)),
        least("loops", 1, SettingBoundsTest::exchangeOf), most("loops", 0xFFFF, SettingBoundsTest::exchangeOf),
        least("store", 1, n -> new StoreIdentity(0, n, 1)), least("incarnation", 1, n -> new StoreIdentity(0, 1, n)),
        most("frameBytesTarget", 1024, n -> new RpcConfig.Limits(1024, n, 1, 0, 1, 1, 1)),
        least("silenceMillis", 20, n -> new RpcConfig.Intervals(10, n, 10, 1, 1)),
        least("newest", Feature.OLDEST, n -> new NodeVersion("", n)),
        most("newest", 0xFFFF, n -> new NodeVersion("", n)),
        most("program", NodeVersion.PROGRAM_BYTES_MAX, n -> new NodeVersion("1".repeat(n), Feature.NEWEST)),
        least("known", Feature.OLDEST, n -> new ClusterVersion(newest, n)),
        most("known", Feature.NEWEST, n -> new ClusterVersion(newest, n)));
  }

  @ParameterizedTest(name = "{0}: {1}, not {2}")
  @MethodSource({"log", "groups", "peers"})
  void aValueBeyondItsBoundIsRefused(String name, int bound, int beyond, IntFunction<Object> make) {
    assertNotNull(make.apply(bound), name);
    assertThrows(IllegalArgumentException.class, () -> make.apply(beyond), name);
  }
}
