package io.vertikv.proof.sim.node;

import static io.vertikv.proof.sim.kernel.SimScheduler.MILLI;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.netty.buffer.Unpooled;
import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.profile.Hardware;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FiniteHardwareTest {
  private static final Hardware TWO_CORES = new Hardware(2, 1, 1_000_000, MILLI);
  private static final int KIB = 1 << 10;

  private final SimScheduler time = new SimScheduler(new Random(1));
  private final SimAilments machine = new SimAilments(time);
  private final SimCpu cpu = new SimCpu(time, TWO_CORES, machine);
  private final SimLoop loop = newLoop();
  private final List<String> ran = new ArrayList<>();

  private SimLoop newLoop() {
    SimLoop each = new SimLoop(time, new SimClock(time, 1, 0), new Random(2), Assertions::fail);
    each.runOn(machine, cpu);
    return each;
  }

  private void work(long millis) { cpu.spend(CpuCost.BYTE, millis * MILLI / CpuCost.BYTE.nanos); }

  private void workForEver(SimLoop at) {
    at.executeAfterIo(() -> {
      work(3);
      workForEver(at);
    });
  }

  private Runnable note(String what) { return () -> ran.add(what + " at " + time.nowNanos() / MILLI); }

  private void pass(long millis) {
    boolean[] over = new boolean[1];
    time.after(millis * MILLI, () -> over[0] = true);
    while (!over[0]) time.step();
  }

  @ParameterizedTest
  @CsvSource({"1, 1", "2, 1", "4, 0.5", "8, 0.25"})
  void busyLoopsShareTheCoresEvenly(int count, double share) {
    List<SimLoop> loops = Stream.generate(this::newLoop).limit(count).toList();
    loops.forEach(this::workForEver);
    pass(1_000);
    for (SimLoop each : loops) assertEquals(share, (double) each.busyNanos() / time.nowNanos(), 0.01);
  }

  @Test
  void aStarvedMachineWorksOnlyInItsShare() {
    machine.starve(50 * MILLI);
    workForEver(loop);
    pass(1_000);
    assertEquals(0.1, (double) loop.busyNanos() / time.nowNanos(), 0.001);
  }

  @Test
  void socketsAndTimersWaitForTasksThatFollowEachOther() {
    loop.schedule(1, note("timer"));
    time.after(2 * MILLI, () -> loop.executeRead(note("socket")));
    loop.execute(() -> {
      work(10);
      loop.execute(() -> {
        note("task").run();
        work(10);
      });
    });
    pass(100);
    assertEquals(List.of("task at 10", "socket at 20", "timer at 20"), ran);
  }

  @Test
  void aLongTaskDelaysAnotherThreadByOneTimeSliceAtMost() {
    for (SimLoop each : List.of(newLoop(), newLoop())) each.execute(() -> work(50));
    loop.schedule(10, note("timer"));
    pass(12);
    assertEquals(1, ran.size());
  }

  private SocketInput socket(String name) {
    return new SocketInput(loop, bytes -> ran.add(name + " " + bytes.readableBytes() / KIB));
  }

  @Test
  void socketsAreReadInTurns() {
    socket("a").arrived(Unpooled.wrappedBuffer(new byte[130 * KIB]));
    socket("b").arrived(Unpooled.wrappedBuffer(new byte[65 * KIB]));
    pass(10);
    assertEquals(List.of("a 64", "b 64", "a 64", "b 1", "a 2"), ran);
  }

  @Test
  void aPausedSocketKeepsItsBytesAndItsEnd() {
    SocketInput input = socket("read");
    input.arrived(Unpooled.wrappedBuffer(new byte[KIB]));
    input.pause(true);
    input.arrived(Unpooled.wrappedBuffer(new byte[KIB]));
    input.end(() -> ran.add("end"));
    pass(10);
    assertEquals(List.of(), ran);
    input.pause(false);
    pass(10);
    assertEquals(List.of("read 2", "end"), ran);
  }

  @Test
  void aSyncWaitsForEarlierSyncsAndSharesTheDiskWithTheEngine() {
    SimDisk disk = new SimDisk(time, TWO_CORES);
    assertEquals(3 * MILLI, disk.sync(2_000));
    assertEquals(4 * MILLI, disk.sync(0));
    disk.writeEngine(1_000);
    assertEquals(7 * MILLI, disk.engineWaitNanos());
    assertEquals(6 * MILLI, disk.sync(0));
    assertEquals(8 * MILLI, disk.engineWaitNanos());
  }
}
