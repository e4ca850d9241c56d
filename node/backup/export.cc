#include "node/backup/export.h"

#include <cerrno>
#include <cstring>
#include <iostream>
#include <optional>
#include <utility>

#include "gossip/roster/roster.h"
#include "node/backup/export_seal.h"
#include "node/backup/file.h"
#include "node/config/membership_file.h"
#include "node/disk/journal_file.h"
#include "node/disk/lmdb_snapshot.h"
#include "node/disk/lmdb_store.h"
#include "node/disk/store_reader.h"
#include "node/os/clock.h"
#include "node/os/entropy.h"
#include "node/os/new_file.h"
#include "node/os/rights.h"
#include "node/state/records.h"

namespace node {
namespace {

constexpr std::uint64_t kLinesPerCommit = 256;
constexpr std::uint64_t kFaultsNamed = 5;  // Beyond them the file is something else altogether.
constexpr std::uint64_t kTellEvery = 1'000;

// Lines in a new file, or on stdout.
class Sheet {
 public:
  explicit Sheet(NewFile* file) : file_(file) {}

  crdt::Result<void> add(std::string line) {
    line = seal_.seal(std::move(line)) + '\n';
    bytes_ += line.size();
    if (file_ == nullptr) return std::cout << line ? crdt::Result<void>() : failed();
    held_ += line;
    return held_.size() < kWriteBytes ? crdt::Result<void>()
                                      : file_->write(std::exchange(held_, {}));
  }

  crdt::Result<void> finish() {
    if (file_ == nullptr) return std::cout.flush() ? crdt::Result<void>() : failed();
    if (const auto written = file_->write(held_); !written) return written;
    return file_->finish();
  }

  [[nodiscard]] std::uint64_t bytes() const { return bytes_; }

 private:
  static constexpr std::size_t kWriteBytes = 1 << 20;

  [[nodiscard]] static crdt::Error failed() {
    return crdt::Error(std::string("cannot write to stdout: ") + std::strerror(errno));
  }

  NewFile* file_;
  std::string held_;
  ExportSeal seal_;
  std::uint64_t bytes_ = 0;
};

crdt::Result<ExportEnd> export_all(crdt::Transaction& txn, Sheet& sheet, std::uint64_t rows,
                                   const OnProgress& on_progress) {
  crdt::Repository repository({}, origin_of);
  repository.use(txn);
  if (const auto opened = repository.open(); !opened) return opened.error();
  ExportEnd counts;
  std::optional<crdt::Error> error;
  const auto add = [&](const std::string& line) {
    if (const auto added = sheet.add(line); !added && !error) error = added.error();
    const std::uint64_t done = counts.documents + counts.records;
    if (done % kTellEvery == 0) on_progress({done, rows, sheet.bytes()});
    return !error;
  };
  const auto documents =
      repository.scan_documents([&](const std::string& key, const crdt::Document& document) {
        if (error) return;
        ++counts.documents;
        add(to_line(key, document));
      });
  if (!documents) return documents.error();
  const auto records = repository.scan_records({}, [&](crdt::BytesView key, crdt::BytesView value) {
    ++counts.records;
    return add(to_line(crdt::Record{crdt::Bytes(key), crdt::Bytes(value)}));
  });
  if (!records) return records.error();
  if (error) return *error;
  return counts;
}

// Gathers what is wrong with a file until it is clear that it cannot be used.
class Judge {
 public:
  Judge(std::string cluster, Edited edited) : cluster_(std::move(cluster)), edited_(edited) {}

  void take(std::uint64_t number, const std::string& text) {
    last_ = number;
    const bool sealed = seal_.holds(text);
    auto line = parse_export(std::string_view(text));
    auto* head = line ? std::get_if<ExportHead>(&*line) : nullptr;
    const bool backup = number == 1 && text + '\n' == kBackupMagic;
    if (backup || (number == 1 && line && head == nullptr)) return no_export(text);
    if (!line) return fault(number, line.error().message);
    if (ended_) return fault(number, "something follows the end");
    if (number > 1 && head != nullptr) return fault(number, "a second head");
    if (!sealed && edited_ == Edited::kRefuse && faults_ == 0) return unsealed(number);
    if (head != nullptr) return take(std::move(*head));
    if (std::holds_alternative<ExportEnd>(*line)) {
      ended_ = true;
      return;
    }
    ++(std::holds_alternative<crdt::Record>(*line) ? file.counts.records : file.counts.documents);
  }

  [[nodiscard]] bool hopeless() const { return hopeless_ || faults_ == kFaultsNamed; }

  crdt::Result<void> verdict(const std::string& name) {
    if (faults_ == 0 && !ended_) {
      return crdt::Error("nothing of " + name + " is imported: it was cut short behind line " +
                         std::to_string(last_) + ", for muster export ends a file with its counts");
    }
    if (faults_ == 0) return {};
    const bool cut = !ended_ && !hopeless();
    return crdt::Error("nothing of " + name + " is imported: " + sentence_ +
                       (cut ? "; and it was cut short: its end is missing" : ""));
  }

  ExportFile file;

 private:
  void take(ExportHead head) {
    if (!cluster_.empty() && head.cluster != cluster_) {
      fault(1, "it is of the cluster " + head.cluster + ", this peer is of " + cluster_ +
                   "; with --channels-only its channels and their events can be taken");
    }
    file.head = std::move(head);
  }

  void no_export(const std::string& first_line) {
    fault(1, first_line + '\n' == kBackupMagic
                 ? "this is a backup, not an export; muster restore makes a store of it"
                 : "the file does not begin as muster export begins one");
    hopeless_ = true;
  }

  void unsealed(std::uint64_t number) {
    fault(number,
          "its sum does not fit: it, or a line that stood before it, is not as muster export wrote "
          "it. (A file that was edited on purpose takes --hand-edited; muster import --help says "
          "what that can break)");
    hopeless_ = true;  // So are all the others, and for the same reason.
  }

  void fault(std::uint64_t number, const std::string& what) {
    sentence_ += (sentence_.empty() ? "line " : "; line ") + std::to_string(number) + ": " + what;
    ++faults_;
  }

  std::string cluster_;
  Edited edited_;
  ExportSeal seal_;
  std::string sentence_;
  std::uint64_t last_ = 0;  // The number of the last line there is.
  std::uint64_t faults_ = 0;
  bool hopeless_ = false;
  bool ended_ = false;
};

bool is_of_channel(const std::string& text) {
  const auto line = parse_export(std::string_view(text));
  if (!line) return true;  // Whoever takes it says what is wrong.
  if (const auto* document = std::get_if<DocumentImport>(&*line)) {
    return document->key.starts_with("channel/");
  }
  const auto* record = std::get_if<crdt::Record>(&*line);
  if (record == nullptr || record->key.empty()) return false;
  const char kind = crdt::kind_of(record->key);
  return kind == kTimelineKind || kind == kRequestKind;
}

// Of the store that is there; of the one to be made where there is none.
crdt::Result<LmdbStore::Options> store_options(const StorePlace& place) {
  LmdbStore::Options options;
  options.dir = place.data_dir;
  options.cluster = place.cluster;
  options.node = place.node;
  if (!is_taken(place.data_dir + "/data.mdb")) {
    if (!place.node.empty()) return options;
    return crdt::Error("there is no store in " + place.data_dir +
                       "; where its peer never ran, name its configuration with --config");
  }
  const auto snapshot = LmdbSnapshot::open(place.data_dir);
  if (!snapshot) return snapshot.error();
  options.cluster = (*snapshot)->marker().cluster;
  options.node = (*snapshot)->marker().node;
  return options;
}

// Who belongs to a cluster is its operators' word, whatever its name is: a running peer refuses
// that of others, too.
crdt::Result<void> judge_members(const NamedFile& file, const StorePlace& place) {
  Membership membership;
  if (!place.membership_file.empty()) {
    auto loaded = load_membership(place.membership_file, place.cluster);
    if (!loaded) return loaded.error();
    membership = std::move(*loaded);
  }
  const gossip::Roster roster(place.cluster, membership.operators);
  return scan_export(file, Taken::kAll, [&](std::uint64_t, const std::string& text) {
    const auto line = parse_export(std::string_view(text));
    const auto* record = line ? std::get_if<crdt::Record>(&*line) : nullptr;
    if (record == nullptr || !gossip::Roster::concerns(*record)) return crdt::Result<void>();
    const auto fault =
        place.cluster.empty()
            ? "it says who belongs to the cluster, which only the peer's configuration can judge: "
              "name that with --config"
            : roster.judge(*record);
    if (!fault) return crdt::Result<void>();
    return crdt::Result<void>(
        crdt::Error(*fault + "; nothing was imported. --channels-only takes the rest"));
  });
}

}  // namespace

crdt::Result<ExportReport> write_export(const std::string& dir, NewFile* file,
                                        const OnProgress& on_progress) {
  auto reader = StoreReader::open(dir);
  if (!reader) return reader.error();
  crdt::Transaction& txn = (*reader)->begin();
  const StoreMarker& marker = (*reader)->snapshot().marker();
  Sheet sheet(file);
  const ExportHead head{marker.cluster, marker.node, utc_text(read_clock().wall)};
  if (const auto added = sheet.add(to_line(head)); !added) return added.error();
  const auto counts = export_all(txn, sheet, (*reader)->snapshot().rows(), on_progress);
  if (!counts) return counts.error();
  if (const auto read = (*reader)->end(); !read) return read.error();
  if (const auto added = sheet.add(to_line(*counts)); !added) return added.error();
  if (const auto finished = sheet.finish(); !finished) return finished.error();
  return ExportReport{*counts, sheet.bytes()};
}

crdt::Result<ExportFile> check_export(const NamedFile& file, const std::string& cluster,
                                      Edited edited) {
  std::istream& in = file.from_start();
  Judge judge(cluster, edited);
  std::string line;
  for (std::uint64_t number = 1; !judge.hopeless() && std::getline(in, line); ++number) {
    judge.file.bytes += line.size() + 1;
    judge.take(number, line);
  }
  if (const auto sound = judge.verdict(file.name); !sound) return sound.error();
  return std::move(judge.file);
}

crdt::Result<void> scan_export(const NamedFile& file, Taken taken, const VisitLine& visit) {
  std::istream& in = file.from_start();
  std::string line;
  std::string held;
  std::uint64_t number = 0;
  while (std::getline(in, line)) {
    // Neither the first line nor the last one.
    if (++number > 2 && (taken == Taken::kAll || is_of_channel(held))) {
      if (const auto visited = visit(number - 1, held); !visited) {
        return crdt::Error("line " + std::to_string(number - 1) + " of " + file.name + ": " +
                           visited.error().message);
      }
    }
    held.swap(line);
  }
  if (number < 2) return crdt::Error(file.name + " cannot be read twice: give a file, not a pipe");
  return {};
}

crdt::Result<ImportReport> import_into_store(const NamedFile& file, Taken taken,
                                             const StorePlace& place,
                                             const OnProgress& on_progress) {
  if (taken == Taken::kAll) {
    if (const auto own = judge_members(file, place); !own) return own.error();
  }
  const auto options = store_options(place);
  if (!options) return options.error();
  if (const auto entered = enter_dir(place.data_dir); !entered) return entered.error();
  auto lmdb = LmdbStore::open(*options);
  if (!lmdb) return lmdb.error();
  JournalFile journal(options->dir);
  WriteBehind store(**lmdb, journal, WriteBehind::Limits{});
  if (const auto opened = store.open(); !opened) return opened.error();
  crdt::Repository repository({}, origin_of);
  ImportReport report;
  const auto commit = [&]() -> crdt::Result<void> {
    if (const auto committed = store.commit(); !committed) {
      return crdt::Error(committed.error().message);
    }
    return {};
  };
  repository.use(store.begin());
  if (const auto opened = repository.open(); !opened) return opened.error();
  crdt::Rng rng(seed_from_system());
  repository.begin_run({rng.next() | 1});
  const auto scanned = scan_export(file, taken, [&](std::uint64_t, const std::string& text) {
    auto line = parse_export(std::string_view(text));
    if (!line) return crdt::Result<void>(line.error());
    const auto imported = import_line(repository, std::move(*line));
    if (!imported) return crdt::Result<void>(imported.error());
    if (imported->seq != 0) ++report.changed;
    if (++report.lines % kLinesPerCommit != 0) return crdt::Result<void>();
    on_progress({report.lines, report.lines + 1, 0});
    auto committed = commit();
    repository.use(store.begin());
    return committed;
  });
  if (!scanned) {
    store.abort();
    return scanned.error();
  }
  if (const auto committed = commit(); !committed) return committed.error();
  return report;
}

}  // namespace node
