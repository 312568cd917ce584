/* Mounts the file system. One thread serves both the kernel and the commands, so nothing needs a lock. */
#define _GNU_SOURCE
#include <err.h>
#include <errno.h>
#include <poll.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>
#include <sys/resource.h>
#include <unistd.h>

#include "files.h"

static const char USAGE[] =
    "usage: faulty-disk DIRECTORY\n"
    "\n"
    "Covers DIRECTORY with a file system that has the same files and fails on command. Run it in a\n"
    "private mount namespace. It prints \"mounted\", answers each line of standard input with one\n"
    "line, and unmounts at the end of the input.\n"
    "\n"
    "  full | read-only | failing | healthy\n"
    "                       changes the state of the disk\n"
    "  hang TEXT            holds back writes to the files whose path contains TEXT\n"
    "  resume               makes those writes\n"
    "  power-loss PERCENT   undoes what was not synced, except for PERCENT of each file's appended\n"
    "                       bytes, and unmounts\n"
    "\n"
    "example:\n"
    "  echo full | unshare --mount faulty-disk /tmp/data\n";

static const struct {
    const char *name;
    int fault;
} STATES[] = {{"healthy", 0}, {"full", ENOSPC}, {"read-only", EROFS}, {"failing", EIO}};

/* Returns whether the disk stays mounted. */
static bool serve_command(void) {
    char line[128];
    int percent;
    if (!fgets(line, sizeof line, stdin)) return false;
    line[strcspn(line, "\n")] = 0;
    for (size_t i = 0; i < sizeof STATES / sizeof *STATES; i++) {
        if (strcmp(line, STATES[i].name) == 0) {
            files_fault = STATES[i].fault;
            puts(line);
            return true;
        }
    }
    if (strncmp(line, "hang ", 5) == 0) {
        files_hang(line + 5);
        puts(line);
        return true;
    }
    if (strcmp(line, "resume") == 0) {
        printf("hungWrites=%d\n", files_resume());
        return true;
    }
    if (sscanf(line, "power-loss %3d", &percent) == 1 && percent >= 0 && percent <= 100) {
        struct loss loss = files_lose_unsynced(percent);
        printf("lostBytes=%lld files=%d\n", loss.bytes, loss.files);
        return false;
    }
    printf("unknown command=%s; see faulty-disk --help\n", line);
    return true;
}

static void serve(struct fuse_session *session) {
    static struct fuse_buf request;
    struct pollfd sources[] = {{STDIN_FILENO, POLLIN, 0}, {fuse_session_fd(session), POLLIN, 0}};
    /* The request of a killed process can vanish between poll and read. */
    fcntl(sources[1].fd, F_SETFL, O_NONBLOCK);
    while (!fuse_session_exited(session)) {
        if (poll(sources, 2, -1) < 0) continue;
        if (sources[1].revents && fuse_session_receive_buf(session, &request) > 0) {
            fuse_session_process_buf(session, &request);
        }
        if (sources[0].revents && !serve_command()) return;
    }
}

int main(int count, char **arguments) {
    if (count != 2) errx(2, "one directory is needed; see faulty-disk --help");
    if (strcmp(arguments[1], "--help") == 0) return fputs(USAGE, stdout) < 0;
    /* A command in a buffer would be hidden from poll. */
    setvbuf(stdin, NULL, _IONBF, 0);
    setvbuf(stdout, NULL, _IOLBF, 0);
    umask(0);
    struct rlimit files;
    getrlimit(RLIMIT_NOFILE, &files);
    files.rlim_cur = files.rlim_max;
    setrlimit(RLIMIT_NOFILE, &files);

    files_open(arguments[1]);
    char *words[] = {arguments[0], "-onoatime,fsname=faulty-disk"};
    struct fuse_args options = FUSE_ARGS_INIT(2, words);
    struct fuse_session *session = fuse_session_new(&options, &files_operations, sizeof files_operations, NULL);
    if (!session || fuse_set_signal_handlers(session) != 0 || fuse_session_mount(session, arguments[1]) != 0) {
        errx(1, "directory=%s cannot be mounted; run as root on a machine with /dev/fuse", arguments[1]);
    }
    puts("mounted");
    serve(session);
    fuse_session_unmount(session);
    return 0;
}
