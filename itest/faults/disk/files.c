/*
 * Each file that the kernel knows has one open descriptor here, so it stays usable after a rename or a deletion. Nobody
 * else changes the real directory, so the kernel may cache everything. It also handles locks and mmap by itself.
 */
#define _GNU_SOURCE
#include "files.h"

#include <dirent.h>
#include <err.h>
#include <errno.h>
#include <limits.h>
#include <search.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "unsynced.h"

#define CACHE_S 86400.0

struct file {
    ino_t inode;
    int fd;
    uint64_t lookups;
    struct unsynced unsynced;
};

struct hung_write {
    struct hung_write *next;
    fuse_req_t request;
    fuse_ino_t id;
    size_t length;
    off_t offset;
    char bytes[];
};

enum access { READS, CHANGES, ALLOCATES };

int files_fault;
static struct file root;
static void *files_by_inode;
static char hung_text[NAME_MAX];
static struct hung_write *hung_writes;

static struct file *file_of(fuse_ino_t id) {
    return id == FUSE_ROOT_ID ? &root : (struct file *)(uintptr_t)id;
}

static int fd_of(fuse_ino_t id) {
    return file_of(id)->fd;
}

static int by_inode(const void *left, const void *right) {
    ino_t a = ((const struct file *)left)->inode, b = ((const struct file *)right)->inode;
    return (a > b) - (a < b);
}

/* Answers with the disk's fault, if that prevents this access. */
static bool refused(fuse_req_t request, enum access access) {
    bool is_refused = files_fault == EIO || (files_fault == EROFS && access != READS) ||
                      (files_fault == ENOSPC && access == ALLOCATES);
    if (is_refused) fuse_reply_err(request, files_fault);
    return is_refused;
}

/* Answers with errno, if the system call failed. */
static bool failed(fuse_req_t request, long result) {
    if (result < 0) fuse_reply_err(request, errno);
    return result < 0;
}

static void answer(fuse_req_t request, int result) {
    fuse_reply_err(request, result < 0 ? errno : 0);
}

static void on_init(void *, struct fuse_conn_info *connection) {
    connection->want &= ~(FUSE_CAP_ATOMIC_O_TRUNC | FUSE_CAP_AUTO_INVAL_DATA);
}

static void on_lookup(fuse_req_t request, fuse_ino_t parent, const char *name) {
    struct fuse_entry_param entry = {.attr_timeout = CACHE_S, .entry_timeout = CACHE_S};
    if (failed(request, fstatat(fd_of(parent), name, &entry.attr, AT_SYMLINK_NOFOLLOW))) return;
    struct file wanted = {.inode = entry.attr.st_ino};
    struct file **known = tfind(&wanted, &files_by_inode, by_inode);
    if (!known) {
        int flags = S_ISREG(entry.attr.st_mode) ? O_RDWR : S_ISDIR(entry.attr.st_mode) ? O_RDONLY : O_PATH;
        if (failed(request, wanted.fd = openat(fd_of(parent), name, flags | O_NOFOLLOW))) return;
        struct file *file = malloc(sizeof *file);
        if (file) *file = wanted;
        if (!file || !(known = tsearch(file, &files_by_inode, by_inode))) errx(1, "out of memory");
    }
    (*known)->lookups++;
    entry.ino = (uintptr_t)*known;
    fuse_reply_entry(request, &entry);
}

/* The kernel forgets a file when it is deleted, or to free memory. A real one writes it back before that. */
static void on_forget(fuse_req_t request, fuse_ino_t id, uint64_t lookups) {
    struct file *file = file_of(id);
    if (file != &root && (file->lookups -= lookups) == 0) {
        tdelete(file, &files_by_inode, by_inode);
        unsynced_sync(&file->unsynced);
        close(file->fd);
        free(file);
    }
    fuse_reply_none(request);
}

static void on_getattr(fuse_req_t request, fuse_ino_t id, struct fuse_file_info *) {
    struct stat status;
    if (!failed(request, fstat(fd_of(id), &status))) fuse_reply_attr(request, &status, CACHE_S);
}

static void on_setattr(fuse_req_t request, fuse_ino_t id, struct stat *to, int what, struct fuse_file_info *) {
    if (refused(request, CHANGES)) return;
    if (what & FUSE_SET_ATTR_SIZE) {
        if (failed(request, ftruncate(fd_of(id), to->st_size))) return;
        unsynced_truncate(&file_of(id)->unsynced, to->st_size);
    }
    /* By path, because the descriptor of a socket allows neither call. */
    char path[32];
    snprintf(path, sizeof path, "/proc/self/fd/%d", fd_of(id));
    struct timespec times[] = {{.tv_nsec = UTIME_OMIT}, to->st_mtim};
    if ((what & FUSE_SET_ATTR_MODE) && failed(request, chmod(path, to->st_mode))) return;
    if ((what & FUSE_SET_ATTR_MTIME) && failed(request, utimensat(AT_FDCWD, path, times, 0))) return;
    on_getattr(request, id, NULL);
}

static void on_mknod(fuse_req_t request, fuse_ino_t parent, const char *name, mode_t mode, dev_t device) {
    if (refused(request, ALLOCATES) || failed(request, mknodat(fd_of(parent), name, mode, device))) return;
    on_lookup(request, parent, name);
}

static void on_mkdir(fuse_req_t request, fuse_ino_t parent, const char *name, mode_t mode) {
    if (refused(request, ALLOCATES) || failed(request, mkdirat(fd_of(parent), name, mode))) return;
    on_lookup(request, parent, name);
}

static void on_unlink(fuse_req_t request, fuse_ino_t parent, const char *name) {
    if (!refused(request, CHANGES)) answer(request, unlinkat(fd_of(parent), name, 0));
}

static void on_rmdir(fuse_req_t request, fuse_ino_t parent, const char *name) {
    if (!refused(request, CHANGES)) answer(request, unlinkat(fd_of(parent), name, AT_REMOVEDIR));
}

static void on_rename(
    fuse_req_t request, fuse_ino_t from, const char *name, fuse_ino_t to, const char *new_name, unsigned flags) {
    if (!refused(request, CHANGES)) answer(request, renameat2(fd_of(from), name, fd_of(to), new_name, flags));
}

static void on_open(fuse_req_t request, fuse_ino_t, struct fuse_file_info *handle) {
    if (refused(request, (handle->flags & O_ACCMODE) == O_RDONLY ? READS : CHANGES)) return;
    handle->keep_cache = 1;
    fuse_reply_open(request, handle);
}

static void on_read(fuse_req_t request, fuse_ino_t id, size_t length, off_t offset, struct fuse_file_info *) {
    if (refused(request, READS)) return;
    struct fuse_bufvec source = FUSE_BUFVEC_INIT(length);
    source.buf[0].flags = FUSE_BUF_IS_FD | FUSE_BUF_FD_SEEK;
    source.buf[0].fd = fd_of(id);
    source.buf[0].pos = offset;
    fuse_reply_data(request, &source, 0);
}

static bool hangs(const struct file *file) {
    if (!hung_text[0]) return false;
    char link[32], path[PATH_MAX] = "";
    snprintf(link, sizeof link, "/proc/self/fd/%d", file->fd);
    return readlink(link, path, sizeof path - 1) > 0 && strstr(path, hung_text);
}

/* The kernel sends an fsync after each write with O_SYNC, and for msync. */
static void on_write(
    fuse_req_t request, fuse_ino_t id, const char *bytes, size_t length, off_t offset, struct fuse_file_info *) {
    struct file *file = file_of(id);
    if (hangs(file)) {
        struct hung_write *write = malloc(sizeof *write + length);
        if (!write) errx(1, "out of memory");
        *write = (struct hung_write){hung_writes, request, id, length, offset};
        memcpy(write->bytes, bytes, length);
        hung_writes = write;
        return;
    }
    if (files_fault && refused(request, offset + (off_t)length > lseek(file->fd, 0, SEEK_END) ? ALLOCATES : CHANGES)) {
        return;
    }
    unsynced_write(&file->unsynced, file->fd, offset, length);
    ssize_t written = pwrite(file->fd, bytes, length, offset);
    if (!failed(request, written)) fuse_reply_write(request, written);
}

/* The real disk keeps its power, so it needs no fsync. */
static void on_fsync(fuse_req_t request, fuse_ino_t id, int, struct fuse_file_info *) {
    if (refused(request, CHANGES)) return;
    unsynced_sync(&file_of(id)->unsynced);
    answer(request, 0);
}

static void on_opendir(fuse_req_t request, fuse_ino_t id, struct fuse_file_info *handle) {
    if (refused(request, READS)) return;
    DIR *directory = fdopendir(openat(fd_of(id), ".", O_RDONLY));
    handle->fh = (uintptr_t)directory;
    if (!failed(request, directory ? 0 : -1)) fuse_reply_open(request, handle);
}

static void on_readdir(fuse_req_t request, fuse_ino_t, size_t limit, off_t offset, struct fuse_file_info *handle) {
    DIR *directory = (DIR *)(uintptr_t)handle->fh;
    char entries[4096];
    size_t used = 0;
    if (limit > sizeof entries) limit = sizeof entries;
    seekdir(directory, offset);
    for (struct dirent *entry; (entry = readdir(directory));) {
        struct stat status = {.st_ino = entry->d_ino, .st_mode = DTTOIF(entry->d_type)};
        size_t needed = fuse_add_direntry(request, entries + used, limit - used, entry->d_name, &status, entry->d_off);
        if (needed > limit - used) break;
        used += needed;
    }
    fuse_reply_buf(request, entries, used);
}

static void on_releasedir(fuse_req_t request, fuse_ino_t, struct fuse_file_info *handle) {
    answer(request, closedir((DIR *)(uintptr_t)handle->fh));
}

static void on_statfs(fuse_req_t request, fuse_ino_t) {
    struct statvfs space;
    if (failed(request, fstatvfs(root.fd, &space))) return;
    if (files_fault == ENOSPC) space.f_bfree = space.f_bavail = 0;
    fuse_reply_statfs(request, &space);
}

const struct fuse_lowlevel_ops files_operations = {
    .init = on_init,
    .lookup = on_lookup,
    .forget = on_forget,
    .getattr = on_getattr,
    .setattr = on_setattr,
    .mknod = on_mknod,
    .mkdir = on_mkdir,
    .unlink = on_unlink,
    .rmdir = on_rmdir,
    .rename = on_rename,
    .open = on_open,
    .read = on_read,
    .write = on_write,
    .fsync = on_fsync,
    .opendir = on_opendir,
    .readdir = on_readdir,
    .releasedir = on_releasedir,
    .fsyncdir = on_fsync,
    .statfs = on_statfs,
};

void files_open(const char *directory) {
    if ((root.fd = open(directory, O_RDONLY | O_DIRECTORY)) < 0) err(2, "directory=%s cannot be opened", directory);
}

void files_hang(const char *text) {
    snprintf(hung_text, sizeof hung_text, "%s", text);
}

/* The order does not matter: the kernel sends the next write of a file only after the answer. */
int files_resume(void) {
    int count = 0;
    hung_text[0] = 0;
    for (struct hung_write *write; (write = hung_writes); count++) {
        hung_writes = write->next;
        on_write(write->request, write->id, write->bytes, write->length, write->offset, NULL);
        free(write);
    }
    return count;
}

struct outage {
    int kept_percent;
    struct loss loss;
};

static void lose(const void *node, VISIT visit, void *context) {
    if (visit != postorder && visit != leaf) return;
    struct file *file = *(struct file *const *)node;
    struct outage *outage = context;
    off_t bytes = unsynced_lose(&file->unsynced, file->fd, outage->kept_percent);
    outage->loss.files += bytes > 0;
    outage->loss.bytes += bytes;
}

struct loss files_lose_unsynced(int kept_percent) {
    struct outage outage = {.kept_percent = kept_percent};
    twalk_r(files_by_inode, lose, &outage);
    return outage.loss;
}
