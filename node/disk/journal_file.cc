#include "node/disk/journal_file.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <utility>
#include <vector>

#include "crdt/base/check.h"
#include "crdt/base/injected_bugs.h"
#include "crdt/base/rng.h"
#include "node/os/disk_full.h"
#include "node/os/entropy.h"
#include "node/os/sync_folder.h"

namespace node {
namespace {

constexpr std::string_view kPrefix = "journal-";

// The size of one O_DIRECT write. It holds a large commit.
constexpr std::size_t kBufferBytes = std::size_t{1} << 20;

// The first write to a preallocated page changes the file's metadata, and syncing metadata waits
// for the file system's other work. Such pages are therefore zeroed in advance: kZeroAheadPages
// between commits when fewer than that are left, and kZeroOnDemandPages by a commit that still
// reaches one.
constexpr std::size_t kZeroAheadPages = 64;
constexpr std::size_t kZeroOnDemandPages = 256;

constexpr off_t offset_of(std::size_t slot) {
  return static_cast<off_t>(slot * JournalStorage::kPageBytes);
}

// Returns the first slot of the file's unwritten tail. Returns `pages` if there is none, or if the
// file system cannot report holes.
std::size_t first_unwritten(int descriptor, std::size_t pages) {
  off_t hole = ::lseek(descriptor, 0, SEEK_HOLE);
  for (off_t data = 0; hole >= 0 && data >= 0;) {
    data = ::lseek(descriptor, hole, SEEK_DATA);
    if (data < 0 && errno != ENXIO) return pages;
    if (data >= 0) hole = ::lseek(descriptor, data, SEEK_HOLE);
  }
  if (hole < 0) return pages;
  const auto written = static_cast<std::size_t>(hole) + JournalStorage::kPageBytes - 1;
  return std::min(written / JournalStorage::kPageBytes, pages);
}

// Neither test is enough alone: the folder may have been renamed, and some files report no links.
bool is_deleted(int descriptor, const std::string& path) {
  struct stat status{};
  return ::fstat(descriptor, &status) == 0 && status.st_nlink == 0 &&
         ::access(path.c_str(), F_OK) != 0;
}

}  // namespace

JournalFile::~JournalFile() { adopt(-1, 0); }

bool JournalFile::is_journal_name(const std::string& name) { return name.starts_with(kPrefix); }

std::string JournalFile::path_of(std::uint64_t identity) const {
  return dir_ + "/" + std::string(kPrefix) + crdt::to_hex(crdt::big_endian(identity));
}

void JournalFile::adopt(int descriptor, std::uint64_t identity) {
  if (descriptor_ >= 0) ::close(descriptor_);
  if (direct_ >= 0) ::close(direct_);
  descriptor_ = descriptor;
  identity_ = identity;
  path_ = path_of(identity);
  const bool writes = descriptor >= 0 && access_ == Access::kOwner;
  direct_ = writes ? ::open(path_.c_str(), O_WRONLY | O_DIRECT | O_CLOEXEC) : -1;
  if (direct_ < 0) return;
  if (!buffer_) buffer_.reset(static_cast<char*>(std::aligned_alloc(kPageBytes, kBufferBytes)));
  CHECK(buffer_ != nullptr);
}

CommitError JournalFile::failed(const char* what, int code) const {
  return {is_disk_full(code) ? CommitFailure::kDiskFull : CommitFailure::kIo,
          std::string("cannot ") + what + " the journal " + path_ + ": " + std::strerror(code)};
}

boost::system::result<std::uint64_t, CommitError> JournalFile::make() {
  CHECK(access_ == Access::kOwner);
  crdt::Rng rng(seed_from_system());
  // After a failed commit the store may still come to name the last file, so it cannot be deleted.
  // Reusing it keeps repeated failures from filling the disk with journals.
  const bool reuse = empty_identity_ != 0 && empty_identity_ != identity_;
  const std::uint64_t identity = reuse ? empty_identity_ : rng.next() | 1;  // 0 means no journal.
  const std::string path = path_of(identity);
  const int made = ::open(path.c_str(), O_CREAT | (reuse ? 0 : O_EXCL) | O_RDWR | O_CLOEXEC, 0600);
  const int open_error = errno;
  adopt(made, identity);
  if (made < 0) return failed("create", open_error);
  pages_ = new_file_pages_;
  int code = ::posix_fallocate(descriptor_, 0, offset_of(pages_));
  if (code == 0 && ::fsync(descriptor_) != 0) code = errno;
  if (code == 0) code = sync_folder(dir_);
  unwritten_ = written_ = 0;
  if (code == 0) return empty_identity_ = identity;
  const CommitError error = failed("create", code);
  if (!reuse) ::unlink(path.c_str());
  return error;
}

crdt::Result<void> JournalFile::open(std::uint64_t identity) {
  const std::string path = path_of(identity);
  const bool owner = access_ == Access::kOwner;
  const int opened = ::open(path.c_str(), (owner ? O_RDWR : O_RDONLY) | O_CLOEXEC);
  const int open_error = errno;
  adopt(opened, identity);
  if (opened < 0) {
    return crdt::Error("the journal of the store, " + path +
                       ", cannot be read: " + std::strerror(open_error));
  }
  struct stat status{};
  const bool found = ::fstat(descriptor_, &status) == 0;
  pages_ = found && status.st_size == offset_of(kLegacyPages) ? kLegacyPages : new_file_pages_;
  unwritten_ = written_ = pages_;
  if (!found || status.st_size != offset_of(pages_)) {
    return crdt::Error("the journal of the store, " + path + ", is damaged: it has the wrong size");
  }
  // A killed process may have left pages that are readable but not on disk. They must be durable
  // before later batches are.
  if (owner && ::fdatasync(descriptor_) != 0) return crdt::Error(failed("sync", errno).message);
  if (owner) unwritten_ = written_ = first_unwritten(descriptor_, pages_);
  return {};
}

void JournalFile::remove() { ::unlink(path_.c_str()); }

void JournalFile::remove_others() {
  std::vector<std::filesystem::path> others;
  std::error_code error;
  for (const auto& entry : std::filesystem::directory_iterator(dir_, error)) {
    const std::filesystem::path& path = entry.path();
    if (is_journal_name(path.filename().string()) && path != path_) others.push_back(path);
  }
  for (const std::filesystem::path& path : others) std::filesystem::remove(path, error);
}

crdt::Result<crdt::Bytes> JournalFile::read(std::size_t slot, std::size_t count) {
  // A deleted file stays readable through its descriptor, but the next start would not find it.
  if (access_ == Access::kOwner && is_deleted(descriptor_, path_)) {
    return crdt::Error(failed("read", ENOENT).message);
  }
  crdt::Bytes bytes(count * kPageBytes, '\0');
  std::size_t done = 0;
  while (done < bytes.size()) {
    const ssize_t got = ::pread(descriptor_, bytes.data() + done, bytes.size() - done,
                                offset_of(slot) + static_cast<off_t>(done));
    if (got < 0 && errno == EINTR) continue;
    if (got < 0) return crdt::Error(failed("read", errno).message);
    if (got == 0) return crdt::Error(failed("read", EIO).message);
    done += static_cast<std::size_t>(got);
  }
  return bytes;
}

boost::system::result<void, CommitError> JournalFile::write(std::size_t slot,
                                                            crdt::BytesView pages) {
  if (identity_ == empty_identity_) empty_identity_ = 0;
  written_ = slot + pages.size() / kPageBytes;
  if (written_ > unwritten_) {
    if (const auto zeroed = write_zeros(written_, kZeroOnDemandPages); !zeroed) return zeroed;
  }
  return write_all(slot, pages);
}

void JournalFile::zero_ahead() {
  if (unwritten_ == pages_ || written_ + kZeroAheadPages < unwritten_) return;
  if (!write_zeros(unwritten_, kZeroAheadPages) || !sync()) unwritten_ = pages_;
}

boost::system::result<void, CommitError> JournalFile::write_zeros(std::size_t slot,
                                                                  std::size_t count) {
  count = std::min(count, pages_ - slot);
  const crdt::Bytes zeros(count * kPageBytes, '\0');
  const auto existing = read(slot, count);
  // If the file system reported written pages as a hole, stop zeroing.
  const bool unwritten = existing && *existing == zeros;
  unwritten_ = unwritten ? slot + count : pages_;
  return unwritten ? write_all(slot, zeros) : boost::system::result<void, CommitError>();
}

boost::system::result<void, CommitError> JournalFile::write_all(std::size_t slot,
                                                                crdt::BytesView pages) {
  off_t at = offset_of(slot);
  while (!pages.empty()) {
    const ssize_t written = write_some(pages, at);
    if (written < 0 && errno == EINTR) continue;
    if (written < 0) return failed("write", errno);
    pages.remove_prefix(static_cast<std::size_t>(written));
    at += written;
  }
  return {};
}

ssize_t JournalFile::write_some(crdt::BytesView pages, off_t at) {
  if (direct_ >= 0) {
    const std::size_t size = pages.copy(buffer_.get(), kBufferBytes);
    const ssize_t written = ::pwrite(direct_, buffer_.get(), size, at);
    // Some file systems reject O_DIRECT only on a write, or for the rest of a partly written page.
    if (written >= 0 || errno != EINVAL) return written;
    ::close(std::exchange(direct_, -1));
  }
  return ::pwrite(descriptor_, pages.data(), pages.size(), at);
}

boost::system::result<void, CommitError> JournalFile::sync() {
  if (crdt::injected(crdt::Bug::kCommitWithoutSync)) return {};
  if (::fdatasync(descriptor_) != 0) return failed("sync", errno);
  return {};
}

}  // namespace node
