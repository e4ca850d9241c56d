#include "node/backup/export.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "crdt/repository/keyspace.h"
#include "gossip/roster/roster.h"
#include "node/backup/export_checksum.h"
#include "node/backup/export_lines.h"
#include "node/backup/file.h"
#include "node/config/membership_file.h"
#include "node/core/display_text.h"
#include "node/disk/lmdb_snapshot.h"
#include "node/disk/store_reader.h"
#include "node/os/clock.h"
#include "node/state/records.h"
#include "slack/base/text/calendar.h"
#include "slack/runtime/feature/documents.h"

namespace node {
namespace {

constexpr std::uint64_t kErrorsReportedMax = 5;  // A file with more is probably not an export.
constexpr std::uint64_t kProgressEveryLines = 1'000;

// Appends a checksum to each line, and buffers the lines for the output.
class ExportWriter {
 public:
  explicit ExportWriter(BackupOutput& output) : output_(output) {}

  crdt::Result<void> add(std::string line) {
    line = checksum_.append_to(std::move(line)) + '\n';
    bytes_ += line.size();
    buffer_ += line;
    return buffer_.size() < kWriteBytes ? crdt::Result<void>()
                                        : output_.write(std::exchange(buffer_, {}));
  }

  crdt::Result<void> finish() {
    if (const auto written = output_.write(buffer_); !written) return written;
    return output_.finish();
  }

  [[nodiscard]] std::uint64_t bytes() const { return bytes_; }

 private:
  static constexpr std::size_t kWriteBytes = 1 << 20;

  BackupOutput& output_;
  std::string buffer_;
  ExportChecksum checksum_;
  std::uint64_t bytes_ = 0;
};

crdt::Result<ExportEnd> export_all(crdt::Transaction& txn, ExportWriter& writer, std::uint64_t rows,
                                   const OnProgress& on_progress) {
  crdt::Repository repository({}, origin_of);
  repository.use(txn);
  if (const auto opened = repository.open(); !opened) return opened.error();
  ExportEnd counts;
  std::optional<crdt::Error> error;
  const auto add = [&](const std::string& line) {
    if (const auto added = writer.add(line); !added && !error) error = added.error();
    const std::uint64_t done = counts.documents + counts.records;
    if (done % kProgressEveryLines == 0) on_progress({done, rows, writer.bytes()});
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

// Validates an export line by line, and collects the errors.
class ExportValidator {
 public:
  ExportValidator(std::string cluster, EditedFiles edited)
      : cluster_(std::move(cluster)), edited_(edited) {}

  void add_line(std::uint64_t number, const std::string& text) {
    const bool first = std::exchange(last_, number) == 0;
    const bool checksum_ok = checksum_.verify(text);
    auto line = parse_export(std::string_view(text));
    auto* head = line ? std::get_if<ExportHeader>(&*line) : nullptr;
    if (first && head == nullptr && (line || !text.starts_with('{')))
      return report_not_an_export(text);
    if (!line) return add_error(number, line.error().message);
    if (ended_) return add_error(number, "data after the end of the export");
    if (!first && head != nullptr) return add_error(number, "a second header");
    if (!checksum_ok && edited_ == EditedFiles::kRefuse && errors_ == 0)
      return report_bad_checksum(number);
    if (head != nullptr) return check_header(std::move(*head));
    if (std::holds_alternative<ExportEnd>(*line)) {
      ended_ = true;
      return;
    }
    ++(std::holds_alternative<crdt::Record>(*line) ? file.counts.records : file.counts.documents);
  }

  [[nodiscard]] bool should_stop() const { return fatal_ || errors_ == kErrorsReportedMax; }

  void too_long(std::uint64_t number) {
    add_error(number, "longer than " + size_text(ExportLines::kLineBytesMax));
    fatal_ = true;
  }

  crdt::Result<void> result(const std::string& name) {
    if (errors_ == 0 && ended_) return {};
    const std::string failure = "cannot import " + name + ": ";
    if (errors_ == 0) {
      return crdt::Error(failure + (last_ == 0
                                        ? "it is empty"
                                        : "it is truncated after line " + std::to_string(last_)));
    }
    const bool cut = !ended_ && !should_stop();
    return crdt::Error(failure + message_ + (cut ? "; the file is also truncated" : ""));
  }

  ExportFile file;

 private:
  void check_header(ExportHeader head) {
    if (!cluster_.empty() && head.cluster != cluster_) {
      add_error(last_, "the export is from cluster " + head.cluster + ", but this peer is in " +
                           cluster_ +
                           "; use --channels-only to import its channels and their events");
    }
    file.head = std::move(head);
  }

  void report_not_an_export(const std::string& first_line) {
    if (first_line + '\n' == kBackupMagic) {
      add_error(last_, "this is a backup, not an export; use muster restore");
    } else if (first_line.starts_with("\x1f\x8b")) {
      add_error(last_, "the file is compressed; use zcat FILE | muster import -");
    } else {
      add_error(last_, "expected the header that muster export writes");
    }
    fatal_ = true;
  }

  void report_bad_checksum(std::uint64_t number) {
    add_error(
        number,
        "wrong checksum; this line was changed, or one before it was removed. To import an edited "
        "file, read about --hand-edited in muster import --help");
    fatal_ = true;  // The checksums of all later lines are wrong too.
  }

  void add_error(std::uint64_t number, const std::string& what) {
    message_ += (message_.empty() ? "line " : "; line ") + std::to_string(number) + ": " + what;
    ++errors_;
  }

  std::string cluster_;
  EditedFiles edited_;
  ExportChecksum checksum_;
  std::string message_;
  std::uint64_t last_ = 0;  // The number of the last line read.
  std::uint64_t errors_ = 0;
  bool fatal_ = false;
  bool ended_ = false;
};

bool is_of_channel(const std::string& text) {
  const auto line = parse_export(std::string_view(text));
  if (!line) return true;  // The importer reports the error.
  if (const auto* document = std::get_if<DocumentImport>(&*line)) {
    return slack::documents::kIncident.has(document->key);
  }
  const auto* record = std::get_if<crdt::Record>(&*line);
  if (record == nullptr || record->key.empty()) return false;
  const char kind = crdt::kind_of(record->key);
  return kind == kTimelineKind || kind == kRequestKind;
}

// Checks that this cluster's operators signed the file's roster entries, as a running peer would.
// An equal cluster name is not enough.
crdt::Result<void> validate_roster(const NamedFile& file, const StoreLocation& place) {
  Membership membership;
  if (!place.membership_file.empty()) {
    auto loaded = load_membership(place.membership_file, place.cluster);
    if (!loaded) return loaded.error();
    membership = std::move(*loaded);
  }
  gossip::Roster roster(place.cluster, membership.operators);
  return scan_export(file, ImportScope::kAll, [&](std::uint64_t, const std::string& text) {
    const auto line = parse_export(std::string_view(text));
    const auto* record = line ? std::get_if<crdt::Record>(&*line) : nullptr;
    if (record == nullptr || !gossip::Roster::concerns(*record)) return crdt::Result<void>();
    const auto fault =
        place.cluster.empty()
            ? "roster entries can only be verified with the peer's configuration; use --config"
            : roster.validate(*record, gossip::Signers::kKnown);
    if (gossip::is_rotation(*record)) roster.insert(*record);
    if (!fault) return crdt::Result<void>();
    return crdt::Result<void>(
        crdt::Error(*fault + "; nothing was imported. Use --channels-only to skip the roster"));
  });
}

}  // namespace

crdt::Result<ExportReport> write_export(const std::string& dir, BackupOutput& output,
                                        const OnProgress& on_progress) {
  auto reader = StoreReader::open(dir);
  if (!reader) return reader.error();
  crdt::Transaction& txn = (*reader)->begin();
  const StoreMarker& marker = (*reader)->snapshot().marker();
  const bool catching_up = txn.get(crdt::keyspace::catching_up()).has_value();
  ExportWriter writer(output);
  const ExportHeader head{marker.cluster, marker.node, slack::timestamp_text(read_clock().wall)};
  if (const auto added = writer.add(to_line(head)); !added) return added.error();
  const auto counts = export_all(txn, writer, (*reader)->snapshot().rows(), on_progress);
  if (!counts) return counts.error();
  if (const auto read = (*reader)->end(); !read) return read.error();
  if (const auto added = writer.add(to_line(*counts)); !added) return added.error();
  if (const auto finished = writer.finish(); !finished) return finished.error();
  return ExportReport{*counts, writer.bytes(), catching_up};
}

crdt::Result<ExportFile> check_export(const NamedFile& file, const std::string& cluster,
                                      EditedFiles edited) {
  ExportLines lines(file.from_start());
  ExportValidator validator(cluster, edited);
  for (std::string line; !validator.should_stop() && lines.next(line);)
    validator.add_line(lines.number(), line);
  if (lines.too_long()) validator.too_long(lines.number());
  if (const auto valid = validator.result(file.name); !valid) return valid.error();
  return std::move(validator.file);
}

crdt::Result<void> scan_export(const NamedFile& file, ImportScope scope, const VisitLine& visit) {
  ExportLines lines(file.from_start());
  std::string previous;
  if (!lines.next(previous) || !lines.next(previous)) {  // Skips the header.
    return crdt::Error(file.name + " changed while it was being read");
  }
  std::uint64_t number = lines.number();
  // A line is visited when the next one has been read, which leaves out the last.
  for (std::string line; lines.next(line); previous.swap(line), number = lines.number()) {
    if (scope == ImportScope::kChannels && !is_of_channel(previous)) continue;
    if (const auto visited = visit(number, previous); !visited) {
      return crdt::Error("line " + std::to_string(number) + " of " + file.name + ": " +
                         visited.error().message);
    }
  }
  return {};
}

crdt::Result<ImportReport> import_into_store(const NamedFile& file, ImportScope scope,
                                             const StoreLocation& place,
                                             const OnProgress& on_progress) {
  if (scope == ImportScope::kAll) {
    if (const auto own = validate_roster(file, place); !own) return own.error();
  }
  const auto feed = [&](const MergeLine& merge) {
    return scan_export(file, scope, [&](std::uint64_t, const std::string& text) {
      auto line = parse_export(std::string_view(text));
      return line ? merge(std::move(*line)) : crdt::Result<void>(line.error());
    });
  };
  return merge_into_store(place, file, feed, on_progress);
}

}  // namespace node
