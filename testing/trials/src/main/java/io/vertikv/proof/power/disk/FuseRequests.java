package io.vertikv.proof.power.disk;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Answers the kernel's requests of one mount from a {@link VolatileTree}. The layouts are those of {@code linux/fuse.h}, version 7.31.
 * The kernel caches reads and keeps locks by itself, and passes each write on at once. It also checks that names exist or are free.
 */
final class FuseRequests {
  private static final int WRITE_BYTES_MAX = 128 << 10;
  static final int BUFFER_BYTES = 2 * WRITE_BYTES_MAX;

  private static final int LOOKUP = 1;
  private static final int FORGET = 2;
  private static final int GETATTR = 3;
  private static final int SETATTR = 4;
  private static final int MKDIR = 9;
  private static final int UNLINK = 10;
  private static final int RMDIR = 11;
  private static final int RENAME = 12;
  private static final int LINK = 13;
  private static final int OPEN = 14;
  private static final int READ = 15;
  private static final int WRITE = 16;
  private static final int STATFS = 17;
  private static final int RELEASE = 18;
  private static final int FSYNC = 20;
  private static final int INIT = 26;
  private static final int OPENDIR = 27;
  private static final int READDIR = 28;
  private static final int RELEASEDIR = 29;
  private static final int FSYNCDIR = 30;
  private static final int CREATE = 35;
  private static final int INTERRUPT = 36;
  private static final int BATCH_FORGET = 42;
  private static final int FALLOCATE = 43;

  private static final int OK = 0;
  private static final int ENOENT = 2;
  private static final int ENOSYS = 38;
  private static final int ENOTEMPTY = 39;
  private static final int EOPNOTSUPP = 95;
  private static final int NO_REPLY = -1;

  private static final int REQUEST_HEADER_BYTES = 40;
  private static final int REPLY_HEADER_BYTES = 16;
  private static final int DIRENT_BYTES = 24;
  private static final int FUSE_BIG_WRITES = 1 << 5;
  private static final int FOPEN_KEEP_CACHE = 1 << 1;
  private static final int FATTR_MODE = 1;
  private static final int FATTR_SIZE = 1 << 3;
  private static final int FALLOC_FL_KEEP_SIZE = 1;
  private static final int PAGE_BYTES = 4096;
  /** The disk always reports so many free pages, which are 64 GiB. */
  private static final long FREE_PAGES = 1 << 24;
  private static final long CACHED_SECONDS = 3_600;

  private final VolatileTree tree;
  private final Predicate<DiskWork> maySync;
  private final int user = FuseDevice.user();
  private final int group = FuseDevice.group();
  /** The inodes that the kernel knows, and how often it has been given each. A removed file lives until the kernel forgets it. */
  private final Map<Long, Inode> known = new HashMap<>();
  private final Map<Long, Long> lookups = new HashMap<>();
  /** The entries of each open folder, so that removals do not shift the positions of a reader. */
  private final Map<Long, List<Map.Entry<String, Inode>>> listings = new HashMap<>();
  private long handles;

  /** A sync that {@code maySync} refuses is neither done nor answered. */
  FuseRequests(VolatileTree tree, Predicate<DiskWork> maySync) {
    this.tree = tree;
    this.maySync = maySync;
    known.put(tree.root().number, tree.root());
  }

  /** Returns true if {@code reply} is to be sent. */
  boolean answer(ByteBuffer request, ByteBuffer reply) {
    ByteBuffer body = request.slice(REQUEST_HEADER_BYTES, request.limit() - REQUEST_HEADER_BYTES)
        .order(request.order());
    int opcode = request.getInt(4);
    Inode inode = known.get(request.getLong(16));
    reply.clear().position(REPLY_HEADER_BYTES);
    int error = opcode == FSYNC || opcode == FSYNCDIR
        ? sync(inode, request.getInt(32))
        : run(opcode, inode, body, reply);
    reply.putInt(0, reply.position()).putInt(4, -error).putLong(8, request.getLong(8)).flip();
    return error != NO_REPLY;
  }

  private int run(int opcode, Inode inode, ByteBuffer in, ByteBuffer out) {
    switch (opcode) {
      case INIT -> init(in, out);
      case GETATTR -> putTimedAttributes(inode, out);
      case SETATTR -> setAttributes(inode, in, out);
      case MKDIR -> putEntry(tree.create(inode, name(in.position(8)), Inode.FOLDER | in.getInt(0)), out);
      case CREATE -> create(inode, in, out);
      case LINK -> link(known.get(in.getLong(0)), inode, name(in.position(8)), out);
      case OPEN -> putHandle(0, FOPEN_KEEP_CACHE, out);
      case READ -> inode.contents.read(in.getLong(8), out.limit(REPLY_HEADER_BYTES + in.getInt(16)));
      case WRITE -> write(inode, in, out);
      case STATFS -> putSpace(out);
      case OPENDIR -> putHandle(++handles, 0, out);
      case READDIR -> list(inode, in, out);
      case RELEASEDIR -> listings.remove(in.getLong(0));
      default -> {
        return runWithOutcome(opcode, inode, in, out);
      }
    }
    return OK;
  }

  private int runWithOutcome(int opcode, Inode inode, ByteBuffer in, ByteBuffer out) {
    return switch (opcode) {
      case LOOKUP -> lookUp(inode, name(in), out);
      case UNLINK, RMDIR -> remove(inode, name(in));
      case RENAME -> rename(inode, known.get(in.getLong(0)), name(in.position(8)), name(in));
      case FALLOCATE -> allocate(inode, in);
      case FORGET -> forget(inode.number, in.getLong(0));
      case BATCH_FORGET -> forgetAll(in);
      case RELEASE -> OK;
      case INTERRUPT -> NO_REPLY;
      default -> ENOSYS;
    };
  }

  private static void init(ByteBuffer in, ByteBuffer out) {
    out.putInt(7).putInt(31).putInt(in.getInt(8)).putInt(FUSE_BIG_WRITES).putInt(0).putInt(WRITE_BYTES_MAX)
        .put(new byte[40]);
  }

  private int lookUp(Inode folder, String name, ByteBuffer out) {
    Inode found = folder.entries.get(name);
    if (found == null) return ENOENT;
    putEntry(found, out);
    return OK;
  }

  private void setAttributes(Inode inode, ByteBuffer in, ByteBuffer out) {
    if ((in.getInt(0) & FATTR_SIZE) != 0) inode.contents.resize(in.getLong(16));
    if ((in.getInt(0) & FATTR_MODE) != 0)
      inode.mode = (inode.mode & ~Inode.PERMISSIONS) | (in.getInt(68) & Inode.PERMISSIONS);
    putTimedAttributes(inode, out);
  }

  private void create(Inode folder, ByteBuffer in, ByteBuffer out) {
    putEntry(tree.create(folder, name(in.position(16)), Inode.FILE | in.getInt(4)), out);
    putHandle(0, FOPEN_KEEP_CACHE, out);
  }

  private void link(Inode file, Inode folder, String name, ByteBuffer out) {
    tree.link(file, folder, name);
    putEntry(file, out);
  }

  private int remove(Inode folder, String name) {
    if (!folder.entries.get(name).entries.isEmpty()) return ENOTEMPTY;
    tree.remove(folder, name);
    return OK;
  }

  private int rename(Inode folder, Inode newFolder, String name, String newName) {
    Inode replaced = newFolder.entries.get(newName);
    if (replaced != null && !replaced.entries.isEmpty()) return ENOTEMPTY;
    tree.rename(folder, name, newFolder, newName);
    return OK;
  }

  private static void write(Inode file, ByteBuffer in, ByteBuffer out) {
    file.contents.write(in.getLong(8), in.slice(40, in.getInt(16)));
    out.putInt(in.getInt(16)).putInt(0);
  }

  private static int allocate(Inode file, ByteBuffer in) {
    if (in.getInt(24) == FALLOC_FL_KEEP_SIZE) return OK;
    if (in.getInt(24) != 0) return EOPNOTSUPP;
    file.contents.growTo(in.getLong(8) + in.getLong(16));
    return OK;
  }

  private int sync(Inode inode, int thread) {
    if (!maySync.test(DiskWork.of(inode, thread))) return NO_REPLY;
    tree.sync(inode);
    return OK;
  }

  private void list(Inode folder, ByteBuffer in, ByteBuffer out) {
    int position = (int) in.getLong(8);
    if (position == 0) {
      listings.put(in.getLong(0),
          folder.entries.entrySet().stream().map(entry -> Map.entry(entry.getKey(), entry.getValue())).toList());
    }
    List<Map.Entry<String, Inode>> entries = listings.get(in.getLong(0));
    out.limit(REPLY_HEADER_BYTES + in.getInt(16));
    for (Map.Entry<String, Inode> entry : entries.subList(position, entries.size())) {
      byte[] name = entry.getKey().getBytes(ISO_8859_1);
      byte[] padding = new byte[Math.floorMod(-name.length, Long.BYTES)];
      if (out.remaining() < DIRENT_BYTES + name.length + padding.length) return;
      out.putLong(entry.getValue().number).putLong(++position).putInt(name.length).putInt(entry.getValue().mode >> 12);
      out.put(name).put(padding);
    }
  }

  private int forgetAll(ByteBuffer in) {
    for (int i = 0; i < in.getInt(0); i++) forget(in.getLong(8 + 16 * i), in.getLong(16 + 16 * i));
    return NO_REPLY;
  }

  private int forget(long number, long count) {
    if (lookups.merge(number, -count, Long::sum) <= 0) {
      lookups.remove(number);
      known.remove(number);
    }
    return NO_REPLY;
  }

  private void putEntry(Inode inode, ByteBuffer out) {
    known.put(inode.number, inode);
    lookups.merge(inode.number, 1L, Long::sum);
    putAttributes(inode,
        out.putLong(inode.number).putLong(0).putLong(CACHED_SECONDS).putLong(CACHED_SECONDS).putLong(0));
  }

  private void putTimedAttributes(Inode inode, ByteBuffer out) {
    putAttributes(inode, out.putLong(CACHED_SECONDS).putLong(0));
  }

  private void putAttributes(Inode inode, ByteBuffer out) {
    long size = inode.contents.size();
    out.putLong(inode.number).putLong(size).putLong(Math.ceilDiv(size, FileSectors.SECTOR_BYTES));
    out.putLong(inode.madeSeconds).putLong(inode.madeSeconds).putLong(inode.madeSeconds).putInt(0).putInt(0).putInt(0);
    out.putInt(inode.mode).putInt(inode.links).putInt(user).putInt(group).putInt(0).putInt(PAGE_BYTES).putInt(0);
  }

  private static void putHandle(long handle, int flags, ByteBuffer out) { out.putLong(handle).putInt(flags).putInt(0); }

  private static void putSpace(ByteBuffer out) {
    for (int field = 0; field < 5; field++) out.putLong(FREE_PAGES);
    out.putInt(PAGE_BYTES).putInt(255).putInt(PAGE_BYTES).put(new byte[28]);
  }

  /** Reads up to a zero byte. A character stands for one byte, whatever the name's encoding. */
  private static String name(ByteBuffer in) {
    StringBuilder name = new StringBuilder();
    for (byte next = in.get(); next != 0; next = in.get()) name.append((char) Byte.toUnsignedInt(next));
    return name.toString();
  }
}
