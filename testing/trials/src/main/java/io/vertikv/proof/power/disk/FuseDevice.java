package io.vertikv.proof.power.disk;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** One mount with its connection to the kernel, as fuse(4) describes them. Needs the right to mount. */
final class FuseDevice {
  private static final int O_RDWR_CLOEXEC = 0x80002;
  private static final long MS_NOSUID_NODEV = 6;
  /** MNT_FORCE fails the requests that wait, and MNT_DETACH does not wait for open files. */
  private static final int MNT_FORCE_DETACH = 3;
  private static final int ENOENT = 2;
  private static final int EINTR = 4;
  private static final int ENODEV = 19;
  private static final int ECONNABORTED = 103;
  private static final MemoryLayout CALL_STATE = Linker.Option.captureStateLayout();
  private static final long ERRNO_OFFSET = CALL_STATE.byteOffset(MemoryLayout.PathElement.groupElement("errno"));
  private static final MethodHandle OPEN = function("open", JAVA_INT, ADDRESS, JAVA_INT);
  private static final MethodHandle CLOSE = function("close", JAVA_INT, JAVA_INT);
  private static final MethodHandle READ = function("read", JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG);
  private static final MethodHandle WRITE = function("write", JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG);
  private static final MethodHandle MOUNT = function("mount", JAVA_INT, ADDRESS, ADDRESS, ADDRESS, JAVA_LONG, ADDRESS);
  private static final MethodHandle UMOUNT = function("umount2", JAVA_INT, ADDRESS, JAVA_INT);
  private static final MethodHandle GETUID = function("getuid", JAVA_INT);
  private static final MethodHandle GETGID = function("getgid", JAVA_INT);

  private final Path folder;
  private final int descriptor;
  /** Belongs to the one thread that receives and sends. */
  private final MemorySegment transferState = Arena.ofAuto().allocate(CALL_STATE);

  private FuseDevice(Path folder, int descriptor) {
    this.folder = folder;
    this.descriptor = descriptor;
  }

  static FuseDevice mount(Path folder) throws IOException {
    try (Arena arena = Arena.ofConfined()) {
      long opened = call(OPEN, arena.allocateFrom("/dev/fuse"), O_RDWR_CLOEXEC);
      FuseDevice device = new FuseDevice(folder, (int) checked("open /dev/fuse to mount " + folder, opened));
      String options = "fd=" + opened + ",rootmode=40000,user_id=" + user() + ",group_id=" + group();
      long mounted = call(MOUNT, arena.allocateFrom("vertikv-power"), arena.allocateFrom(folder.toString()),
          arena.allocateFrom("fuse"), MS_NOSUID_NODEV, arena.allocateFrom(options));
      if (mounted < 0) device.close();
      checked("mount " + folder, mounted);
      return device;
    }
  }

  static int user() { return (int) call(GETUID); }

  static int group() { return (int) call(GETGID); }

  /** Blocks until the direct buffer holds one request. Returns false once the folder is unmounted. */
  boolean receive(ByteBuffer request) throws IOException {
    long bytes;
    do
      bytes = transfer(READ, request.clear());
    while (bytes == -EINTR || bytes == -ENOENT);
    if (bytes == -ENODEV || bytes == -ECONNABORTED) return false;
    request.limit((int) checked("read a request for " + folder, bytes));
    return true;
  }

  /** After an unmount, the kernel does not know the request any more. */
  void send(ByteBuffer reply) throws IOException {
    long bytes = transfer(WRITE, reply);
    if (bytes != -ENOENT) checked("answer a request for " + folder, bytes);
  }

  void unmount() throws IOException {
    try (Arena arena = Arena.ofConfined()) {
      checked("unmount " + folder, call(UMOUNT, arena.allocateFrom(folder.toString()), MNT_FORCE_DETACH));
    }
  }

  /** When no thread receives any more. */
  void close() throws IOException {
    checked("close /dev/fuse", call(CLOSE, descriptor));
  }

  private static long checked(String action, long result) throws IOException {
    if (result < 0) throw new IOException("cannot " + action + ": errno " + -result);
    return result;
  }

  @SuppressWarnings("restricted")
  private static MethodHandle function(String name, MemoryLayout result, MemoryLayout... parameters) {
    Linker linker = Linker.nativeLinker();
    return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), FunctionDescriptor.of(result, parameters),
        Linker.Option.captureCallState("errno"));
  }

  /** As {@link #call}, without its allocations, because each request of the kernel takes two. */
  private long transfer(MethodHandle function, ByteBuffer bytes) {
    try {
      long result = (long) function.invokeExact(transferState, descriptor, MemorySegment.ofBuffer(bytes),
          (long) bytes.remaining());
      return result == -1 ? -transferState.get(JAVA_INT, ERRNO_OFFSET) : result;
    } catch (Throwable defect) {
      throw new IllegalStateException("a call of the C library is malformed", defect);
    }
  }

  /** Returns the result, or the negative errno. */
  private static long call(MethodHandle function, Object... arguments) {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment state = arena.allocate(CALL_STATE);
      List<Object> all = new ArrayList<>(List.of(arguments));
      all.addFirst(state);
      long result = ((Number) function.invokeWithArguments(all)).longValue();
      return result == -1 ? -state.get(JAVA_INT, ERRNO_OFFSET) : result;
    } catch (Throwable defect) {
      throw new IllegalStateException("a call of the C library is malformed", defect);
    }
  }
}
