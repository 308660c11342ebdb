package io.vertikv.tikv.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.proto.ProtoMessage;
import io.vertikv.store.proto.ProtoWriter;
import io.vertikv.tikv.call.TikvApi;
import io.vertikv.tikv.call.TikvMethod;
import io.vertikv.tikv.gc.TxnCollector;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.tikv.shade.com.google.protobuf.Descriptors;

/** Requests of every method, drawn from its definition and then damaged. {@code -Dfuzz.calls} sets their number. */
class CallFuzzTest {
  private static final int CALLS = Integer.getInteger("fuzz.calls", 20_000);
  private static final int CALLS_PER_REGION = 1_000;
  private static final List<Long> EXTREMES = List.of(-1L, Long.MIN_VALUE, Long.MAX_VALUE, Long.MAX_VALUE - 1, 1L << 32);
  private final RandomGenerator random = new SplittableRandom(63);
  private int answered;
  private int damaged;

  @Test
  void eachCallEndsOnceAndLeavesNothingThatStopsTheCollector() {
    for (int done = 0; done < CALLS; done += CALLS_PER_REGION) {
      MemoryRegion region = new MemoryRegion();
      for (int i = 0; i < CALLS_PER_REGION; i++) call(region, random.nextInt(4) == 0 ? TikvApi.RAW : TikvApi.TXN);
      TxnCollector collector = new TxnCollector(region.calls.sender(), 1_000);
      collector.start();
      region.loop.until(() -> collector.safePoint() != 0);
      assertEquals("", region.call("KvScanLock", "max_version: " + (collector.safePoint() - 1)));
    }
    assertTrue(answered > CALLS / 4 && damaged > CALLS / 20, answered + " answered, " + damaged + " damaged");
  }

  private void call(MemoryRegion region, TikvApi api) {
    List<TikvMethod> methods = region.calls.methods(api);
    TikvMethod method = methods.get(random.nextInt(methods.size()));
    byte[] bytes = draw(MemoryRegion.request(method.name(), ""), MemoryRegion.definition(method.name()).getInputType())
        .toByteArray();
    while (random.nextInt(4) == 0) bytes[random.nextInt(bytes.length)] ^= (byte) (1 << random.nextInt(Byte.SIZE));
    ProtoMessage request;
    try {
      request = ProtoMessage.of(random.nextInt(20) == 0 ? Arrays.copyOf(bytes, random.nextInt(bytes.length)) : bytes);
    } catch (MalformedBytes refused) {
      damaged++;
      return;
    }
    List<String> responses = new ArrayList<>();
    region.calls.call(api, method, request, result -> responses.add(MemoryRegion.text(method.name(), result)));
    region.loop.elapse(2_000);
    assertEquals(1, responses.size(), method.name());
    if (!responses.getFirst().contains("error")) answered++;
  }

  private ProtoWriter draw(ProtoWriter message, Descriptors.Descriptor type) {
    for (Descriptors.FieldDescriptor field : type.getFields()) {
      if (field.getName().equals("context") || random.nextInt(5) == 0) continue;
      for (int left = field.isRepeated() ? random.nextInt(4) : 1; left > 0; left--) {
        int number = field.getNumber();
        switch (field.getJavaType()) {
          case MESSAGE -> message.message(number, draw(new ProtoWriter(), field.getMessageType()));
          case BYTE_STRING -> message.text(number, "a\0bc".substring(random.nextInt(5)));
          case STRING -> message.text(number, "");
          case BOOLEAN -> message.item(number, random.nextInt(3) / 2);
          case ENUM -> message.item(number, random.nextInt(field.getEnumType().getValues().size()));
          default -> message.item(number, number());
        }
      }
    }
    // Also the fields that are newer than the definitions, and those that only nodes should send.
    return random.nextInt(5) == 0 ? message.item(random.nextInt(2) * 9_999 + random.nextInt(1, 17), number()) : message;
  }

  private long number() {
    return random.nextInt(10) == 0 ? EXTREMES.get(random.nextInt(EXTREMES.size())) : random.nextInt(12);
  }
}
