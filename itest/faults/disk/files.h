/* The file system's operations, which pass through to a real directory. */
#define FUSE_USE_VERSION 34
#include <fuse_lowlevel.h>

struct loss {
    int files;
    long long bytes;
};

extern const struct fuse_lowlevel_ops files_operations;

/* What is wrong with the disk: 0, ENOSPC, EROFS or EIO. */
extern int files_fault;

/* Opens the real directory. Must precede the mount, which hides it. */
void files_open(const char *directory);

/* From now on, writes to the files whose path contains this text get no answer. */
void files_hang(const char *text);

/* Makes the writes that have waited, and returns their number. */
int files_resume(void);

/* Undoes the unsynced writes of all files. The kernel's cache is stale afterwards. */
struct loss files_lose_unsynced(int kept_percent);
