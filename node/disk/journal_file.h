// Keeps the pages of a Journal in the file <dir>/journal-<identity in 16 hexadecimal digits>. Not
// thread-safe.
//
// The store records the identity of its current journal, so a new file can be created before the
// old one is removed. Writes use O_DIRECT if the file system supports it: a page is read at most
// once, and caching it costs more than writing it.
//
// A file is preallocated, with 32 MiB by default. A commit therefore neither waits for space nor
// changes the file's metadata, and fails on a full disk only if the file system cannot preallocate.
// A missing or truncated file is an error, because its changes are not in the store.
#pragma once

#include <sys/types.h>

#include <cstdlib>
#include <memory>
#include <string>

#include "node/engine/journal_storage.h"

namespace node {

class JournalFile final : public JournalStorage {
 public:
  static constexpr std::size_t kPages = 8'192;
  static constexpr std::size_t kLegacyPages = 2'048;  // The size that earlier releases created.

  enum class Access {
    kOwner,
    kConcurrentReader,  // Only reads, while the owner may write.
  };

  // `pages` is the size of new files.
  explicit JournalFile(std::string dir, Access access = Access::kOwner, std::size_t pages = kPages)
      : dir_(std::move(dir)), access_(access), new_file_pages_(pages) {}
  ~JournalFile() override;

  JournalFile(const JournalFile&) = delete;
  JournalFile& operator=(const JournalFile&) = delete;

  // Whether a file in the data directory with this name is a journal.
  [[nodiscard]] static bool is_journal_name(const std::string& name);

  [[nodiscard]] boost::system::result<std::uint64_t, CommitError> make() override;
  [[nodiscard]] crdt::Result<void> open(std::uint64_t identity) override;
  void remove() override;
  void remove_others() override;
  [[nodiscard]] std::size_t pages() const override { return pages_; }
  [[nodiscard]] crdt::Result<crdt::Bytes> read(std::size_t slot, std::size_t count) override;
  [[nodiscard]] boost::system::result<void, CommitError> write(std::size_t slot,
                                                               crdt::BytesView pages) override;
  [[nodiscard]] boost::system::result<void, CommitError> sync() override;
  void zero_ahead() override;
  [[nodiscard]] bool shared() const override { return access_ == Access::kConcurrentReader; }

 private:
  struct Free {
    void operator()(char* buffer) const { std::free(buffer); }
  };

  [[nodiscard]] std::string path_of(std::uint64_t identity) const;
  void adopt(int descriptor, std::uint64_t identity);
  [[nodiscard]] boost::system::result<void, CommitError> write_all(std::size_t slot,
                                                                   crdt::BytesView pages);
  [[nodiscard]] boost::system::result<void, CommitError> write_zeros(std::size_t slot,
                                                                     std::size_t count);
  [[nodiscard]] ssize_t write_some(crdt::BytesView pages, off_t at);
  [[nodiscard]] CommitError failed(const char* what, int code) const;

  std::string dir_;
  Access access_;
  std::string path_;            // The open file's path.
  std::uint64_t identity_ = 0;  // The open file's identity.
  // The identity of the file created last, or 0 once it is written.
  std::uint64_t empty_identity_ = 0;
  int descriptor_ = -1;
  std::size_t new_file_pages_;
  std::size_t pages_ = new_file_pages_;
  std::size_t unwritten_ = pages_;  // This slot and all later ones are allocated but unwritten.
  std::size_t written_ = 0;         // The slot after the last write.
  int direct_ = -1;  // The same file opened with O_DIRECT, or -1 if that is not supported.
  std::unique_ptr<char, Free> buffer_;  // Page-aligned memory for O_DIRECT writes.
};

}  // namespace node
