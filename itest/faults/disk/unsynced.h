/* What a power loss can still take from one file. All zero means nothing. */
#include <stdbool.h>
#include <sys/types.h>
#include <time.h>

struct unsynced {
    bool is_dirty;
    time_t since_s;
    off_t safe_size;
    struct old_page *old_pages;
};

/* Must precede each write. */
void unsynced_write(struct unsynced *file, int fd, off_t offset, size_t length);

/* Must follow each change of the size other than by a write. */
void unsynced_truncate(struct unsynced *file, off_t size);

/* Makes all writes so far safe. */
void unsynced_sync(struct unsynced *file);

/* Undoes the writes, except for the first kept_percent of the appended bytes. Returns the number of bytes lost. */
off_t unsynced_lose(struct unsynced *file, int fd, int kept_percent);
