/*
 * Preloaded into a process. Before each call that syncs a file or changes a name, it copies the directory
 * SEAWORTHY_IMAGE_ROOT to SEAWORTHY_IMAGES/NNNN: what a kill at that moment would leave.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/types.h>

static int images;

/* The copying processes must not load this library. */
__attribute__((constructor)) static void stop_inheritance(void) {
    unsetenv("LD_PRELOAD");
}

static void take_image(void) {
    char command[128];
    snprintf(command, sizeof command, "cp -a \"$SEAWORTHY_IMAGE_ROOT\" \"$SEAWORTHY_IMAGES/%04d\"",
             __atomic_add_fetch(&images, 1, __ATOMIC_SEQ_CST));
    if (system(command) != 0) {
        abort();
    }
}

#define INTERCEPT(name, parameters, arguments)                     \
    int name parameters {                                          \
        take_image();                                              \
        return ((int(*) parameters) dlsym(RTLD_NEXT, #name)) arguments; \
    }

INTERCEPT(rename, (const char *from, const char *to), (from, to))
INTERCEPT(mkdir, (const char *path, mode_t mode), (path, mode))
INTERCEPT(rmdir, (const char *path), (path))
INTERCEPT(unlink, (const char *path), (path))
INTERCEPT(fsync, (int file), (file))
INTERCEPT(fdatasync, (int file), (file))
