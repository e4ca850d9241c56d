#include "simulation/disk/lmdb_disk.h"

#include <cerrno>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <stdexcept>
#include <type_traits>
#include <utility>
#include <vector>

#include "node/disk/journal_file.h"
#include "node/disk/lmdb_store.h"
#include "node/engine/write_behind.h"
#include "simulation/disk/journaled_disk.h"
#include "simulation/disk/run_folder.h"

namespace simulation {
namespace {

// Address space only, so 26 nodes fit easily.
constexpr std::uint64_t kMapBytes = std::uint64_t{1} << 30;

constexpr const char* kDataFile = "data.mdb";

bool is_kept(const std::string& name) {
  return name == kDataFile || node::JournalFile::is_journal_name(name);
}

}  // namespace

// The store of one process, opened as node/server/server.cc opens it.
class LmdbDisk::Process final : public node::Store, private crdt::Transaction {
 public:
  explicit Process(LmdbDisk& disk)
      : disk_(disk),
        lmdb_(open_lmdb(disk)),
        journal_(disk.folder_, node::JournalFile::Access::kOwner, disk.limits_.journal_pages),
        behind_(*lmdb_, journal_, disk.limits_) {
    call_stripping_paths([this] { behind_.open().value(); });
    disk_.throw_if_power_lost();
    disk_.process_ = this;
  }
  ~Process() override { disk_.process_ = nullptr; }

  Process(const Process&) = delete;
  Process& operator=(const Process&) = delete;

  crdt::Transaction& begin() override {
    tick();
    sound_ = true;
    txn_ = call_stripping_paths([this] { return &behind_.begin(); });
    disk_.throw_if_power_lost();
    return *this;
  }

  boost::system::result<void, node::CommitError> commit() override {
    if (!sound_) {
      behind_.abort();
      return node::CommitError(node::CommitFailure::kIo, "a read failed (simulated)");
    }
    return ended(behind_.commit());
  }

  void abort() override { behind_.abort(); }
  boost::system::result<void, node::CommitError> do_idle_work() override {
    return ended(call_stripping_paths([this] { return behind_.do_idle_work(); }));
  }
  [[nodiscard]] node::StoreSize size() const override { return behind_.size(); }
  [[nodiscard]] bool reads_ok() const override { return sound_ && behind_.reads_ok(); }
  [[nodiscard]] std::optional<node::CommitError> why_unwritable() const override {
    auto refused = behind_.why_unwritable();
    if (refused) refused->message = disk_.strip_paths(refused->message);
    return refused;
  }

  [[nodiscard]] node::LmdbStore& lmdb() { return *lmdb_; }

 private:
  boost::system::result<void, node::CommitError> ended(
      boost::system::result<void, node::CommitError> committed) {
    disk_.throw_if_power_lost();
    if (committed) return committed;
    return node::CommitError(committed.error().kind, disk_.strip_paths(committed.error().message));
  }

  static std::unique_ptr<node::LmdbStore> open_lmdb(LmdbDisk& disk) {
    node::LmdbStore::Options options;
    options.dir = disk.folder_;
    options.cluster = "simulation";
    options.node = "node";
    options.map_bytes = kMapBytes;
    auto opened = node::LmdbStore::open(options);
    disk.throw_if_power_lost();
    if (opened) return std::move(*opened);
    throw std::runtime_error(disk.strip_paths(opened.error().message));
  }

  std::optional<crdt::BytesView> get(crdt::BytesView key) override {
    return read_fails() ? std::nullopt : txn_->get(key);
  }
  void put(crdt::BytesView key, crdt::BytesView value) override {
    tick();
    txn_->put(key, value);
  }
  void put_bulk(crdt::BytesView key, crdt::BytesView value) override {
    tick();
    txn_->put_bulk(key, value);
  }
  void erase(crdt::BytesView key) override {
    tick();
    txn_->erase(key);
  }
  void scan(crdt::BytesView from, crdt::BytesView to,
            const std::function<bool(crdt::BytesView, crdt::BytesView)>& visit) override {
    if (!read_fails()) txn_->scan(from, to, visit);
  }
  std::optional<crdt::Bytes> last_key(crdt::BytesView from, crdt::BytesView to) override {
    return read_fails() ? std::nullopt : txn_->last_key(from, to);
  }

  // Counts a lookup or a scan, and returns whether it must fail.
  [[nodiscard]] bool read_fails() {
    tick();
    if (!disk_.read_fails_now()) return false;
    sound_ = false;
    return true;
  }

  void tick() {
    if (disk_.check_power(Moment::kOperation)) disk_.throw_if_power_lost();
  }

  // Runs `call`, and removes paths from any error that it throws.
  template <class Call>
  std::invoke_result_t<Call> call_stripping_paths(const Call& call) {
    try {
      return call();
    } catch (const std::runtime_error& error) {
      disk_.throw_if_power_lost();
      throw std::runtime_error(disk_.strip_paths(error.what()));
    }
  }

  LmdbDisk& disk_;
  std::unique_ptr<node::LmdbStore> lmdb_;
  node::JournalFile journal_;
  node::WriteBehind behind_;
  crdt::Transaction* txn_ = nullptr;
  bool sound_ = true;  // No read of the open transaction has failed.
};

LmdbDisk::LmdbDisk(const std::string& folder, const node::WriteBehind::Limits& limits,
                   RandomStream random)
    : folder_(folder), limits_(limits), random_(random), files_(folder, *this) {
  std::filesystem::create_directories(folder);
}

std::unique_ptr<node::Store> LmdbDisk::open() { return std::make_unique<Process>(*this); }

// --- Power loss ---

bool LmdbDisk::check_power(Moment moment) {
  if (!power_lost_at_ && loses_power_at(moment)) power_lost_at_ = moment;
  return power_lost_at_.has_value();
}

void LmdbDisk::throw_if_power_lost() const {
  if (power_lost_at_) throw PowerLoss{*power_lost_at_};
}

// If power was lost during a store operation, unsynced data is lost too.
void LmdbDisk::end_process() {
  if (std::exchange(power_lost_at_, std::nullopt)) files_.lose_power(random_, false);
  Disk::end_process();
}

void LmdbDisk::recover() {
  power_lost_at_.reset();
  files_.lose_power(random_, true);
  Disk::end_process();
}

void LmdbDisk::set_lying(bool lying, std::uint64_t kept_percent) {
  files_.set_lying(lying, kept_percent);
}

// --- File calls ---

UnsyncedFiles::FaultPolicy::Outcome LmdbDisk::on_write() {
  if (faults_suspended_) return {};
  if (power_lost_at_) return {EIO, false};
  if (check_power(Moment::kOperation)) return {EIO, true};  // The write may be torn.
  if (fails(CommitOutcome::kNothing)) return {random_.chance(1, 3) ? ENOSPC : EIO, false};
  return {};
}

UnsyncedFiles::FaultPolicy::Outcome LmdbDisk::on_sync() {
  if (faults_suspended_) return {};
  if (check_power(Moment::kBeforeCommit) || fails(CommitOutcome::kEverything)) return {EIO, false};
  return {};
}

void LmdbDisk::on_synced() {
  if (faults_suspended_) return;
  count_write();
  static_cast<void>(check_power(Moment::kAfterCommit));
}

std::uint64_t LmdbDisk::free_bytes() const { return full() && !faults_suspended_ ? 0 : kFreeBytes; }

// --- Contents ---

std::optional<crdt::Bytes> LmdbDisk::flip_bit(crdt::Rng& rng) {
  std::unique_ptr<node::Store> opened;
  faults_suspended_ = true;
  if (process_ == nullptr) opened = open();
  crdt::Transaction& txn = process_->lmdb().begin();
  std::vector<std::pair<crdt::Bytes, crdt::Bytes>> rows;
  txn.scan({}, node::WriteBehind::kReplayPositionKey,
           [&](crdt::BytesView key, crdt::BytesView value) {
             if (!value.empty()) rows.emplace_back(key, value);
             return true;
           });
  std::optional<crdt::Bytes> flipped;
  if (!rows.empty()) {
    auto& [key, value] = rows[rng.below(rows.size())];
    const std::uint64_t bit = rng.below(value.size() * 8);
    value[bit / 8] = static_cast<char>(value[bit / 8] ^ 1 << bit % 8);
    txn.put(key, value);
    flipped = key;
  }
  if (!process_->lmdb().commit()) flipped.reset();
  faults_suspended_ = false;
  return flipped;
}

Disk::Contents LmdbDisk::contents() const {
  Contents files;
  for (const auto& entry : std::filesystem::directory_iterator(folder_)) {
    const std::string name = entry.path().filename();
    if (!is_kept(name)) continue;
    std::ifstream file(entry.path(), std::ios::binary);
    files.emplace(name, crdt::Bytes(std::istreambuf_iterator<char>(file), {}));
  }
  return files;
}

void LmdbDisk::replace(Contents contents) {
  CHECK(process_ == nullptr);
  faults_suspended_ = true;
  std::filesystem::remove_all(folder_);
  std::filesystem::create_directory(folder_);
  for (const auto& [name, bytes] : contents) {
    std::ofstream file(folder_ + "/" + name, std::ios::binary);
    file << bytes << std::flush;
    CHECK(file.good());
  }
  files_.reset();
  faults_suspended_ = false;
}

std::uint64_t LmdbDisk::bytes() const {
  std::error_code error;
  const std::uintmax_t size = std::filesystem::file_size(folder_ + "/" + kDataFile, error);
  return error ? 0 : size;
}

std::string LmdbDisk::strip_paths(std::string text) const {
  for (std::size_t at = 0; (at = text.find(folder_, at)) != std::string::npos;) {
    text.replace(at, folder_.size(), "its folder");
  }
  constexpr std::string_view kJournal = "journal-";
  constexpr std::size_t kIdentity = 16;
  for (std::size_t at = 0; (at = text.find(kJournal, at)) != std::string::npos; ++at) {
    text.erase(at + kJournal.size() - 1, kIdentity + 1);
  }
  return text;
}

Storage lmdb_storage(std::uint64_t seed) {
  const auto folder = std::make_shared<RunFolder>();
  const auto make = [folder, seed, limits = journal_limits(seed)](NodeIndex node, bool copy) {
    const std::string name = std::string(1, letter_of(node)) + (copy ? "-copy" : "");
    RandomStream random(seed, copy ? "lmdb copy" : "lmdb", node);
    return std::make_unique<LmdbDisk>(folder->path() + "/" + name, limits, random);
  };
  return {make, {}};
}

}  // namespace simulation
