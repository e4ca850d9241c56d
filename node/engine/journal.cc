#include "node/engine/journal.h"

#include <algorithm>
#include <utility>

#include "crdt/base/byte_io.h"
#include "crdt/base/check.h"
#include "crdt/base/checksum.h"
#include "crdt/base/common_prefix.h"

namespace node {
namespace {

constexpr std::size_t kPageBytes = JournalStorage::kPageBytes;
constexpr std::size_t kHeadBytes = 3 * 8 + 1 + 2;
constexpr std::size_t kPayloadBytesMax = kPageBytes - kHeadBytes - crdt::kChecksumBytes;

constexpr std::uint8_t kBegins = 1;
constexpr std::uint8_t kEnds = 2;

constexpr std::uint8_t kPut = 'p';
constexpr std::uint8_t kErased = 'e';

constexpr std::size_t kReadPages = 64;  // Pages per read.

// A larger page buffer is freed. Usual batches are far smaller.
constexpr std::size_t kReusedBufferBytesMax = std::size_t{1} << 20;

crdt::Error corrupt_journal() { return crdt::Error("the journal of the store is damaged"); }

struct Page {
  Journal::Position position;
  std::uint8_t flags = 0;
  crdt::BytesView payload;
  std::uint64_t checksum = 0;

  [[nodiscard]] bool begins() const { return (flags & kBegins) != 0; }
  [[nodiscard]] bool ends() const { return (flags & kEnds) != 0; }
};

// Returns nothing if the page is unwritten, torn or corrupt.
std::optional<Page> parse_page(crdt::BytesView bytes) {
  const auto intact = crdt::verify_checksum(bytes);
  if (!intact) return std::nullopt;
  crdt::ByteReader in(*intact);
  Page page;
  page.position = {in.number(), in.number(), in.number()};
  page.flags = in.byte();
  const std::size_t high = in.byte();
  page.payload = in.bytes(high << 8 | in.byte());
  page.checksum = crdt::from_big_endian(bytes.substr(intact->size()));
  if (in.bad()) return std::nullopt;
  return page;
}

// Whether `page` belongs at `next`. `begins` says whether a batch must start there.
bool follows(const std::optional<Page>& page, const Journal::Position& next, bool begins) {
  return page && page->position == next && page->begins() == begins;
}

// Returns false at the first malformed change.
[[nodiscard]] bool visit_batch(crdt::BytesView bytes, const Journal::Visit& visit) {
  crdt::ByteReader in(bytes);
  crdt::Bytes key;
  while (in.left() > 0) {
    const std::uint8_t kind = in.byte();
    const std::uint64_t shared = in.varint();
    if (shared > key.size()) return false;
    key.resize(shared);
    key += in.length_prefixed();
    std::optional<crdt::BytesView> value;
    if (kind == kPut) value = in.length_prefixed();
    if (in.bad() || (kind != kPut && kind != kErased) || key.empty()) return false;
    visit(key, value);
  }
  return true;
}

// Returns the rows that replaying `intact` does not produce. The first row is always included,
// so that the batch has a page.
Journal::Batch missing_rows(Memtable& rows, const Memtable& intact) {
  Journal::Batch batch;
  for (const Memtable::Row* row : rows.in_order()) {
    const Memtable::Row* held = intact.find(row->key());
    if (batch.pages() == 0 || held == nullptr || held->value() != row->value()) {
      batch.add(row->key(), row->value());
    }
  }
  return batch;
}

// Reads pages with read-ahead.
class PageReader {
 public:
  explicit PageReader(JournalStorage& storage) : storage_(storage) {}

  // The page is valid until the next call.
  [[nodiscard]] crdt::Result<std::optional<Page>> read(std::uint64_t seq) {
    const std::size_t slot = seq % storage_.pages();
    if (slot < first_ || slot >= first_ + read_.size() / kPageBytes) {
      auto read = storage_.read(slot, std::min(kReadPages, storage_.pages() - slot));
      if (!read) return read.error();
      first_ = slot;
      read_ = std::move(*read);
    }
    return parse_page(crdt::BytesView(read_).substr((slot - first_) * kPageBytes, kPageBytes));
  }

 private:
  JournalStorage& storage_;
  std::size_t first_ = 0;
  crdt::Bytes read_;
};

}  // namespace

void Journal::Batch::add(crdt::BytesView key, const std::optional<crdt::BytesView>& value) {
  const std::size_t shared = crdt::common_prefix_size(key_, key);
  crdt::ByteWriter out(std::move(bytes_));
  out.byte(value ? kPut : kErased).varint(shared).length_prefixed(key.substr(shared));
  if (value) out.length_prefixed(*value);
  bytes_ = out.take();
  key_ = key;
}

std::uint64_t Journal::Batch::pages() const {
  return (bytes_.size() + kPayloadBytesMax - 1) / kPayloadBytesMax;
}

void Journal::Batch::clear() {
  bytes_.clear();
  key_.clear();
}

void Journal::reset() {
  begin_ = end_ = {};
  file_is_new_ = has_old_file_ = false;
}

crdt::Result<void> Journal::replay(const Position& begin, const Visit& visit) {
  reset();
  begin_ = end_ = begin;
  if (const auto opened = storage_.open(begin.identity); !opened) return opened;
  const auto next = read_batches(visit);
  if (!next) return next.error();
  const auto later_batch = has_batch_after_end();
  if (!later_batch) return later_batch.error();
  if (!*later_batch) return {};
  if (!storage_.shared()) return corrupt_journal();
  // The owner may have appended or repaired the missing page in the meantime.
  const auto page = PageReader(storage_).read(next->seq);
  if (!page) return page.error();
  if (!follows(*page, *next, *next == end_)) return corrupt_journal();
  const auto rest = read_batches(visit);
  if (!rest) return rest.error();
  return {};
}

crdt::Result<Journal::Position> Journal::read_batches(const Visit& visit) {
  PageReader reader(storage_);
  crdt::Bytes batch;
  Position next = end_;
  while (next.seq - begin_.seq < storage_.pages()) {
    const auto page = reader.read(next.seq);
    if (!page) return page.error();
    if (!follows(*page, next, next == end_)) break;
    batch += (*page)->payload;
    next = {next.identity, next.seq + 1, (*page)->checksum};
    if (!(*page)->ends()) continue;
    if (!visit_batch(std::exchange(batch, {}), visit)) return corrupt_journal();
    end_ = next;
  }
  return next;
}

crdt::Result<void> Journal::repair(const Position& begin, const Position& end, Memtable& rows) {
  reset();
  begin_ = end_ = begin;
  crdt::Result<void> repaired = storage_.open(begin.identity);
  if (repaired) repaired = rewrite_until(end.seq, rows);
  if (!repaired) end_ = end;
  return repaired;
}

crdt::Result<void> Journal::rewrite_until(std::uint64_t end_seq, Memtable& rows) {
  Memtable intact;
  const auto read = read_batches(
      [&](crdt::BytesView key, std::optional<crdt::BytesView> value) { intact.set(key, value); });
  if (!read) return read.error();
  const auto detectable = has_batch_after_end();
  if (!detectable) return detectable.error();
  if (end_.seq >= end_seq) return *detectable ? corrupt_journal() : crdt::Result<void>();

  // The batch covers all old pages, so that none of them can be mistaken for a later batch.
  const Batch batch = missing_rows(rows, intact);
  const std::uint64_t count = std::max(batch.pages(), end_seq - end_.seq);
  if (batch.pages() == 0 || count + (*detectable ? 1 : 0) > room()) return corrupt_journal();
  const std::uint64_t first = end_.seq;
  const crdt::Bytes pages(encode_pages(batch, count));
  boost::system::result<void, CommitError> written;
  // An empty batch after the new one keeps a partial rewrite from looking like a torn last batch.
  if (*detectable) written = write(first + count, encode_pages(Batch(), 1));
  if (*detectable && written) written = storage_.sync();
  // The first page goes last: a concurrent reader that finds it also finds the others.
  if (written) written = write(first + 1, crdt::BytesView(pages).substr(kPageBytes));
  if (written) written = write(first, crdt::BytesView(pages).substr(0, kPageBytes));
  if (written) written = storage_.sync();
  if (!written) return crdt::Error(written.error().message);
  return {};
}

crdt::Result<bool> Journal::verify() const {
  PageReader reader(storage_);
  Position next = begin_;
  while (next.seq < end_.seq) {
    const auto page = reader.read(next.seq);
    if (!page) return page.error();
    if (!*page || (*page)->position != next) return false;
    next = {next.identity, next.seq + 1, (*page)->checksum};
  }
  return next == end_;
}

// A batch that starts after end_ proves corruption: the batch at end_ was complete before it.
crdt::Result<bool> Journal::has_batch_after_end() const {
  PageReader reader(storage_);
  for (std::uint64_t seq = end_.seq + 1; seq < begin_.seq + storage_.pages(); ++seq) {
    const auto page = reader.read(seq);
    if (!page) return page.error();
    const bool ours = *page && (*page)->position.identity == end_.identity;
    if (ours && (*page)->position.seq == seq && (*page)->begins()) return true;
  }
  return false;
}

crdt::BytesView Journal::encode_pages(const Batch& batch, std::uint64_t count) {
  crdt::Bytes& pages = page_buffer_;
  if (pages.capacity() > kReusedBufferBytesMax) crdt::Bytes().swap(pages);
  pages.clear();
  pages.reserve(count * kPageBytes);
  crdt::BytesView left = batch.bytes_;
  Position next = end_;
  for (std::uint64_t page = 0; page < count; ++page) {
    const std::size_t from = pages.size();
    const crdt::BytesView payload = left.substr(0, kPayloadBytesMax);
    left.remove_prefix(payload.size());
    const int flags = (page == 0 ? kBegins : 0) | (page + 1 == count ? kEnds : 0);
    pages += crdt::big_endian(next.identity);
    pages += crdt::big_endian(next.seq);
    pages += crdt::big_endian(next.chain);
    pages += static_cast<char>(flags);
    pages += static_cast<char>(payload.size() >> 8);
    pages += static_cast<char>(payload.size() & 0xff);
    pages += payload;
    pages.resize(from + kPageBytes - crdt::kChecksumBytes);
    crdt::append_checksum(pages, from);
    const crdt::BytesView sum = crdt::BytesView(pages).substr(pages.size() - crdt::kChecksumBytes);
    next = {next.identity, next.seq + 1, crdt::from_big_endian(sum)};
  }
  end_ = next;
  return pages;
}

boost::system::result<void, CommitError> Journal::append(const Batch& batch) {
  CHECK(batch.pages() <= room());
  const std::uint64_t first = end_.seq;
  if (const auto written = write(first, encode_pages(batch, batch.pages())); !written)
    return written;
  return storage_.sync();
}

boost::system::result<void, CommitError> Journal::write(std::uint64_t seq, crdt::BytesView pages) {
  if (pages.empty()) return {};
  const std::size_t slot = seq % storage_.pages();
  const std::size_t before_end = (storage_.pages() - slot) * kPageBytes;
  const auto written = storage_.write(slot, pages.substr(0, before_end));
  if (!written || pages.size() <= before_end) return written;
  return storage_.write(0, pages.substr(before_end));
}

boost::system::result<void, CommitError> Journal::create_file() {
  const auto made = storage_.make();
  if (!made) return made.error();
  has_old_file_ = begin_.identity != 0;
  file_is_new_ = true;
  begin_ = end_ = {*made, 1, 0};
  return {};
}

void Journal::remove_old_files() {
  file_is_new_ = false;
  if (std::exchange(has_old_file_, false)) storage_.remove_others();
}

void Journal::remove_new_file() {
  if (std::exchange(file_is_new_, false)) storage_.remove();
}

void Journal::advance_position() {
  CHECK(pages() == 0);
  begin_ = end_ = {end_.identity, end_.seq + 1, end_.chain};
}

crdt::Bytes encode(const Journal::Position& position) {
  return crdt::with_checksum(crdt::ByteWriter()
                                 .number(position.identity)
                                 .number(position.seq)
                                 .number(position.chain)
                                 .take());
}

crdt::Result<Journal::Position> decode_position(crdt::BytesView bytes) {
  const auto intact = crdt::verify_checksum(bytes);
  if (!intact) return corrupt_journal();
  crdt::ByteReader in(*intact);
  const Journal::Position position{in.number(), in.number(), in.number()};
  if (!in.at_end()) return corrupt_journal();
  return position;
}

}  // namespace node
