/*
 * Preloaded into a node by FaultLibrary: delays its syncs and reads, and shifts its wall clock. The trial switches these while the
 * node runs, through the file that FAULT_SWITCHES names. Monotonic clocks are left alone.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <fcntl.h>
#include <pthread.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

static constexpr int64_t NANOS_PER_MILLI = 1000000;
static constexpr int64_t NANOS_PER_SECOND = 1000000000;
/* A deadline after the year 2001 is on the wall clock, since the monotonic clock counts from the boot. */
static constexpr int64_t WALL_SECONDS_MIN = 1000000000;

/* The layout of the file; see FaultSwitches. */
struct switches {
  int64_t sync_delay_millis;
  int64_t clock_shift_millis;
  int64_t read_delay_millis;
  /* Written by the node, and read by the trial. */
  int64_t delayed_reads;
};

static struct switches no_faults;
static volatile struct switches *switches = &no_faults;
static int (*real_clock_gettime)(clockid_t, struct timespec *);
static int (*real_cond_timedwait)(pthread_cond_t *, pthread_mutex_t *, const struct timespec *);

[[gnu::constructor]] static void load(void) {
  real_clock_gettime = dlsym(RTLD_NEXT, "clock_gettime");
  /* Where glibc has two versions, dlsym may return the obsolete one. */
  real_cond_timedwait = dlvsym(RTLD_NEXT, "pthread_cond_timedwait", "GLIBC_2.3.2");
  if (!real_cond_timedwait) real_cond_timedwait = dlsym(RTLD_NEXT, "pthread_cond_timedwait");
  const char *path = getenv("FAULT_SWITCHES");
  int file = path ? open(path, O_RDWR) : -1;
  void *mapped = file < 0 ? MAP_FAILED : mmap(nullptr, sizeof no_faults, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
  if (mapped == MAP_FAILED) {
    perror("the file in FAULT_SWITCHES cannot be mapped");
    _exit(1);
  }
  close(file);
  switches = mapped;
}

/* The constructors of other libraries may read a clock before load has run. */
static int true_time(clockid_t clock, struct timespec *now) {
  return real_clock_gettime ? real_clock_gettime(clock, now) : (int) syscall(SYS_clock_gettime, clock, now);
}

static int64_t monotonic_millis(void) {
  struct timespec now;
  true_time(CLOCK_MONOTONIC, &now);
  return (int64_t) now.tv_sec * 1000 + now.tv_nsec / NANOS_PER_MILLI;
}

/* Reads the switch again and again, so that a hanging sync returns when the fault ends. */
static void delay_sync(void) {
  const struct timespec turn = {0, 2 * NANOS_PER_MILLI};
  int64_t began = monotonic_millis();
  while (monotonic_millis() - began < switches->sync_delay_millis) nanosleep(&turn, nullptr);
}

int fsync(int file) {
  delay_sync();
  return (int) syscall(SYS_fsync, file);
}

int fdatasync(int file) {
  delay_sync();
  return (int) syscall(SYS_fdatasync, file);
}

int sync_file_range(int file, off64_t offset, off64_t bytes, unsigned flags) {
  int (*real)(int, off64_t, off64_t, unsigned) = dlsym(RTLD_NEXT, "sync_file_range");
  delay_sync();
  return real(file, offset, bytes, flags);
}

ssize_t pread(int file, void *buffer, size_t bytes, off_t offset) {
  int64_t millis = switches->read_delay_millis;
  if (millis > 0) {
    const struct timespec delay = {millis / 1000, millis % 1000 * NANOS_PER_MILLI};
    __atomic_add_fetch(&switches->delayed_reads, 1, __ATOMIC_SEQ_CST);
    nanosleep(&delay, nullptr);
    __atomic_sub_fetch(&switches->delayed_reads, 1, __ATOMIC_SEQ_CST);
  }
  return syscall(SYS_pread64, file, buffer, bytes, offset);
}

static void shift(struct timespec *moment, int64_t millis) {
  int64_t nanos = (int64_t) moment->tv_sec * NANOS_PER_SECOND + moment->tv_nsec + millis * NANOS_PER_MILLI;
  moment->tv_sec = nanos / NANOS_PER_SECOND;
  moment->tv_nsec = nanos % NANOS_PER_SECOND;
}

int clock_gettime(clockid_t clock, struct timespec *now) {
  int result = true_time(clock, now);
  if (result == 0 && (clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE))
    shift(now, switches->clock_shift_millis);
  return result;
}

int gettimeofday(struct timeval *now, void *zone) {
  struct timespec exact;
  int result = clock_gettime(CLOCK_REALTIME, &exact);
  if (result == 0 && now) *now = (struct timeval) {exact.tv_sec, exact.tv_nsec / 1000};
  return result;
}

time_t time(time_t *now) {
  struct timespec exact;
  clock_gettime(CLOCK_REALTIME, &exact);
  if (now) *now = exact.tv_sec;
  return exact.tv_sec;
}

/* The kernel compares a deadline with the true clock. Unshifted, RocksDB's timers would spin or oversleep. */
int pthread_cond_timedwait(pthread_cond_t *condition, pthread_mutex_t *mutex, const struct timespec *deadline) {
  struct timespec actual = *deadline;
  if (actual.tv_sec > WALL_SECONDS_MIN && actual.tv_sec < INT32_MAX) shift(&actual, -switches->clock_shift_millis);
  return real_cond_timedwait(condition, mutex, &actual);
}
