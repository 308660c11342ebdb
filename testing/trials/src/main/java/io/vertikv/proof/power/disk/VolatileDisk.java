package io.vertikv.proof.power.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.random.RandomGenerator;

/**
 * A folder whose unsynced writes a power cut can drop. Its files lie in this process's heap. {@link FileSectors} and {@link VolatileTree}
 * say what a cut may leave. Used by one thread at a time.
 *
 * <p>A cut has three steps. The {@link PowerSupply} fails, and the disk answers no request from then on. The caller sends SIGKILL to the
 * programs that use the disk, so that they never see an error. Then it calls {@link #cut}, without which they may be unable to end.
 */
public final class VolatileDisk implements AutoCloseable {
  private final Path folder;
  private final VolatileTree tree = new VolatileTree();
  /** An interrupted trial must leave no mount behind. */
  private final Thread atExit = Thread.ofPlatform().unstarted(this::unmountAtExit);
  private volatile PowerSupply supply = new PowerSupply();
  private volatile Throwable defect;
  /** Null while the folder is not mounted. */
  private FuseDevice device;
  private Thread server;

  private VolatileDisk(Path folder) { this.folder = folder; }

  /** Creates the folder, and mounts an empty disk on it. Needs Linux with FUSE, and the right to mount. */
  public static VolatileDisk mount(Path folder) throws IOException {
    VolatileDisk disk = new VolatileDisk(Files.createDirectories(folder).toAbsolutePath());
    disk.attach();
    Runtime.getRuntime().addShutdownHook(disk.atExit);
    return disk;
  }

  /** Whether this process can mount a disk within this folder. */
  public static boolean isPossible(Path folder) throws IOException {
    Path probe = Files.createTempDirectory(folder, "mount-probe");
    try (VolatileDisk _ = mount(probe)) {
      return true;
    } catch (IOException refused) {
      return false;
    } finally {
      Files.delete(probe);
    }
  }

  /** The disk depends on this supply until its next cut. */
  public void connect(PowerSupply next) { supply = next; }

  /** Drops a random part of what is unsynced, and mounts the rest anew, so that the kernel has cached nothing. */
  public void cut(RandomGenerator random, CutLosses losses) throws IOException {
    detach();
    tree.cut(random, losses);
    remount();
  }

  /** Fails the requests that wait, and gives the disk power again. Nothing is lost. */
  public void remount() throws IOException {
    detach();
    supply = new PowerSupply();
    attach();
  }

  @Override
  public void close() throws IOException {
    Runtime.getRuntime().removeShutdownHook(atExit);
    detach();
  }

  private synchronized void attach() throws IOException {
    FuseDevice mounted = FuseDevice.mount(folder);
    device = mounted;
    server = Thread.ofPlatform().daemon().name("disk " + folder.getFileName())
        .uncaughtExceptionHandler((_, thrown) -> defect = thrown).start(() -> serve(mounted));
  }

  private void serve(FuseDevice mounted) {
    FuseRequests requests = new FuseRequests(tree, this::maySync);
    ByteBuffer request = ByteBuffer.allocateDirect(FuseRequests.BUFFER_BYTES).order(ByteOrder.nativeOrder());
    ByteBuffer reply = ByteBuffer.allocateDirect(FuseRequests.BUFFER_BYTES).order(ByteOrder.nativeOrder());
    try {
      while (mounted.receive(request) && !supply.hasFailed()) if (requests.answer(request, reply)) mounted.send(reply);
    } catch (IOException failed) {
      defect = failed;
    }
  }

  private boolean maySync(Inode inode) {
    supply.beforeSync(inode.kind());
    return !supply.hasFailed();
  }

  private synchronized void detach() throws IOException {
    if (device == null) return;
    device.unmount();
    try {
      server.join();
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while unmounting " + folder, stopped);
    } finally {
      device.close();
      device = null;
    }
    if (defect != null) throw new IOException("the disk at " + folder + " had stopped answering", defect);
  }

  private void unmountAtExit() {
    try {
      detach();
    } catch (IOException failed) {
      System.err.println(failed.getMessage());
    }
  }
}
