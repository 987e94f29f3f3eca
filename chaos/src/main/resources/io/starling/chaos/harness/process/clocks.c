/*
 * Lets the clocks of one process be wrong, as a file says that is named after it: this library comes before that of C.
 *
 * What time it is may be anything, from one moment to the next. The time since the machine was started never jumps, but may
 * pass faster or slower. What threads wait by (CLOCK_MONOTONIC) is true: the kernel ends their waits.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <fcntl.h>
#include <limits.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <time.h>
#include <unistd.h>

#define SECOND 1000000000LL
#define MILLION 1000000LL

/* From a moment of the true clock on: how far ahead the wrong one was then, and by how much it is faster. */
struct pace {
  int64_t since_nanos, ahead_nanos, faster_ppm;
};

/* The one pace that is not the latest holds until the latest has begun. */
struct told {
  int64_t wall_ahead_nanos, latest;
  struct pace paces[2];
};

static const struct told nothing, *told = &nothing;
static int (*true_clock)(clockid_t, struct timespec *);

static void add(struct timespec *time, int64_t nanos) {
  int64_t sum = time->tv_sec * SECOND + time->tv_nsec + nanos;
  time->tv_sec = sum / SECOND;
  time->tv_nsec = sum % SECOND;
}

static int64_t ahead(const struct timespec *time) {
  int64_t now = time->tv_sec * SECOND + time->tv_nsec;
  const struct pace *pace = &told->paces[told->latest];
  if (now < pace->since_nanos) {
    pace = &told->paces[1 - told->latest];
  }
  return pace->ahead_nanos + (now - pace->since_nanos) * pace->faster_ppm / MILLION;
}

__attribute__((constructor)) static void begin(void) {
  true_clock = (int (*)(clockid_t, struct timespec *))dlsym(RTLD_NEXT, "clock_gettime");
  char path[PATH_MAX];
  snprintf(path, sizeof path, "%s/%d", getenv("STARLING_CLOCKS"), getpid());
  int file = open(path, O_RDWR | O_CREAT, 0600);
  if (file < 0 || ftruncate(file, sizeof nothing) != 0) {
    perror(path);
    abort();
  }
  told = mmap(NULL, sizeof nothing, PROT_READ, MAP_SHARED, file, 0);
  close(file);
}

int clock_gettime(clockid_t clock, struct timespec *time) {
  if (true_clock == NULL) {
    begin();
  }
  int failed = true_clock(clock, time);
  if (!failed && clock == CLOCK_REALTIME) {
    add(time, told->wall_ahead_nanos);
  } else if (!failed && clock == CLOCK_BOOTTIME) {
    add(time, ahead(time));
  }
  return failed;
}
