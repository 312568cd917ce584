/*
 * The model of a power loss. Writes reach the real file at once, and this remembers how to undo them: the size that is
 * safe, and the old content of the pages below it.
 */
#define _GNU_SOURCE
#include "unsynced.h"

#include <err.h>
#include <stdlib.h>
#include <unistd.h>

/* Linux writes a file back once it has been dirty for this long (vm.dirty_expire_centisecs). */
#define WRITEBACK_S 30
#define PAGE_BYTES 4096

struct old_page {
    struct old_page *next;
    off_t offset;
    char bytes[PAGE_BYTES];
};

static time_t now_s(void) {
    struct timespec now;
    clock_gettime(CLOCK_MONOTONIC_COARSE, &now);
    return now.tv_sec;
}

static void write_back_if_due(struct unsynced *file) {
    if (file->is_dirty && now_s() - file->since_s >= WRITEBACK_S) unsynced_sync(file);
}

static void remember_page(struct unsynced *file, int fd, off_t offset) {
    for (struct old_page *page = file->old_pages; page; page = page->next) {
        if (page->offset == offset) return;
    }
    struct old_page *page = calloc(1, sizeof *page);
    if (!page || pread(fd, page->bytes, PAGE_BYTES, offset) < 0) err(1, "a page cannot be remembered");
    page->offset = offset;
    page->next = file->old_pages;
    file->old_pages = page;
}

void unsynced_write(struct unsynced *file, int fd, off_t offset, size_t length) {
    write_back_if_due(file);
    if (!file->is_dirty) {
        *file = (struct unsynced){.is_dirty = true, .since_s = now_s(), .safe_size = lseek(fd, 0, SEEK_END)};
    }
    off_t end = offset + (off_t)length;
    for (off_t at = offset; at < end && at < file->safe_size; at += PAGE_BYTES - at % PAGE_BYTES) {
        remember_page(file, fd, at - at % PAGE_BYTES);
    }
}

void unsynced_truncate(struct unsynced *file, off_t size) {
    if (size < file->safe_size) file->safe_size = size;
}

void unsynced_sync(struct unsynced *file) {
    for (struct old_page *page = file->old_pages, *next; page; page = next) {
        next = page->next;
        free(page);
    }
    *file = (struct unsynced){0};
}

off_t unsynced_lose(struct unsynced *file, int fd, int kept_percent) {
    write_back_if_due(file);
    if (!file->is_dirty) return 0;
    off_t size = lseek(fd, 0, SEEK_END);
    off_t lost = (size - file->safe_size) * (100 - kept_percent) / 100;
    if (ftruncate(fd, size - lost) < 0) err(1, "a file cannot be cut");
    for (struct old_page *page = file->old_pages; page; page = page->next) {
        off_t length = file->safe_size - page->offset;
        if (length <= 0) continue;
        if (length > PAGE_BYTES) length = PAGE_BYTES;
        if (pwrite(fd, page->bytes, length, page->offset) != length) err(1, "a page cannot be restored");
        lost += length;
    }
    unsynced_sync(file);
    return lost;
}
