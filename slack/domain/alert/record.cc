#include "slack/domain/alert/record.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "crdt/base/hash64.h"
#include "crdt/document/path.h"
#include "slack/runtime/feature/packed.h"

namespace slack::alerts {
namespace {

constexpr std::size_t kPageEntriesKept = 6;  // For each policy, with those of its fallback.
// Any page of the present firing may have been answered on the other side of a partition.
constexpr std::size_t kFiringPageEntriesKept = 16;
constexpr std::size_t kRecordHashChars = 32;
constexpr std::size_t kFirstDetailPart = 10;  // So that the paths sort by number.

std::string listing_path(const Listing& listing) {
  return "l/" + to_string(crdt::request_id_of({listing.group, listing.id().text()}));
}

// Peers that took different reports concurrently leave several versions.
std::optional<AlertDetails> read_details(const crdt::Document& document) {
  struct Version {
    crdt::Bytes bytes;
    crdt::LwwTimestamp written;
  };
  std::map<std::string_view, Version> versions;
  crdt::for_each_below(document, "d", [&](const auto& path, auto, std::string_view name) {
    const crdt::Leaf& part = *document.winner(path);
    Version& version = versions[name.substr(0, name.find('/'))];
    version.bytes += part.value;
    version.written = part.timestamp;
  });
  std::optional<AlertDetails> best;
  crdt::LwwTimestamp best_written;
  for (const auto& [hash, version] : versions) {
    auto details = unpack<AlertDetails>(version.bytes);
    if (best && std::tie(details.rank, best_written) >= std::tie(best->rank, version.written))
      continue;
    best = std::move(details);
    best_written = version.written;
  }
  return best;
}

// Of concurrent values, returns the one with the greatest `order`.
template <class T>
std::optional<T> read_greatest(const crdt::Document& document, std::string_view path, auto order) {
  std::optional<T> greatest;
  for (const crdt::Leaf& leaf : document.at(path)) {
    T value = unpack<T>(leaf.value);
    if (!greatest || order(*greatest) < order(value)) greatest = std::move(value);
  }
  return greatest;
}

// A peer that lacks a new firing can get the resolution of the previous one later. By the sender's
// own times, that resolution precedes the firing, so it is dated back.
Resolution read_resolution(const crdt::Document& document, const std::vector<Listing>& listings) {
  Resolution latest;
  for (const crdt::Leaf& leaf : document.at("end")) {
    auto end = unpack<Resolution>(leaf.value);
    for (const Listing& listing : listings) {
      if (listing.sent_start > std::max(end.sent_end, end.known_start))
        end.at = std::min(end.at, listing.first_report() - kTick);
    }
    if (latest.at < end.at) latest = std::move(end);
  }
  return latest;
}

void remove_details_except(crdt::Edit& edit, std::string_view hash) {
  crdt::for_each_below(edit.document(), "d", [&](const auto& path, auto, std::string_view name) {
    if (name.substr(0, name.find('/')) != hash) edit.remove(path);
  });
}

}  // namespace

std::string alert_id(std::string_view key) {
  key.remove_prefix(key.find('/') + 1);
  return key.front() + std::string(key.substr(2));
}

std::string record_key(std::string_view id) {
  if (id.size() != kRecordHashChars + 1 || id.find_first_not_of("0123456789abcdef", 1) != id.npos)
    return "";
  const std::string key = std::string("alert/") + id.front() + '/' + std::string(id.substr(1));
  return is_record_key(key) ? key : "";
}

std::string inherited_record_key(const std::string& incident, const std::string& firing) {
  return std::string(kGroupedRecordPrefix) +
         to_string(crdt::request_id_of({"inherited", incident, firing}));
}

const Listing& AlertRecord::current() const {
  // A later report can have a lower severity, and be on a public incident if the alert is private.
  return *std::ranges::max_element(listings, {}, [&](const Listing& one) {
    const bool is_live = !has_ended(one);
    return std::tuple(is_live, is_live && details && one.severity == details->severity,
                      is_live && details && one.is_private == details->is_private,
                      is_live ? one.start : crdt::WallTime(), one.triggered);
  });
}

std::uint32_t AlertRecord::next_number() const {
  return std::max(pages.empty() ? 0 : pages.back().number, answer ? answer->number : 0) + 1;
}

crdt::Result<AlertRecord> load_record(FeatureContext& context, const std::string& key) {
  const auto document = context.copy_of(key);
  if (!document) return document.error();
  AlertRecord record{key};
  crdt::for_each_below(*document, "l", [&](auto&, auto leaves, auto) {
    for (const crdt::Leaf& leaf : leaves) record.listings.push_back(unpack<Listing>(leaf.value));
  });
  std::ranges::stable_sort(record.listings, {}, &Listing::triggered);
  if (!record.listings.empty()) record.details = read_details(*document);
  if (const crdt::Leaf* trial = document->winner("trial"))
    record.trial = unpack<TrialResult>(trial->value);
  crdt::for_each_below(*document, "p", [&](auto&, auto leaves, std::string_view page) {
    for (const crdt::Leaf& leaf : leaves)
      record.pages.emplace_back(unpack<PageEntry>(leaf.value)).page = page;
  });
  std::ranges::stable_sort(record.pages, {}, &PageEntry::number);
  record.end = read_resolution(*document, record.listings);
  record.answer = read_greatest<RecordedAnswer>(
      *document, kAnswerPath,
      [](const RecordedAnswer& one) { return std::pair(one.version.reported, one.given.at); });
  record.revival = read_greatest<Revival>(*document, "again", [](const Revival& one) {
    return std::pair(one.closed_at, -one.version.reported.time_since_epoch());
  });
  return record;
}

void write_details(crdt::Edit& edit, const AlertDetails& details, bool renews) {
  const crdt::Bytes bytes = pack(details);
  const std::string hash = crdt::to_hex(crdt::big_endian(crdt::hash64(bytes)));
  remove_details_except(edit, hash);
  for (std::size_t i = 0; i * crdt::kValueBytesMax < std::min(bytes.size(), kDetailBytesMax); ++i) {
    const std::string path = "d/" + hash + '/' + std::to_string(kFirstDetailPart + i);
    if (renews || edit.document().at(path).empty())
      edit.write(path, bytes.substr(i * crdt::kValueBytesMax, crdt::kValueBytesMax));
  }
}

void remove_details(crdt::Edit& edit) { remove_details_except(edit, ""); }

void write_listing(crdt::Edit& edit, const AlertRecord& record, const Listing& listing) {
  const std::string path = listing_path(listing);
  std::set<std::string> kept{path};
  for (auto other = record.listings.rbegin(); other != record.listings.rend(); ++other) {
    std::string other_path = listing_path(*other);
    if (kept.size() < kListingsKept) {
      kept.insert(std::move(other_path));
    } else if (!kept.contains(other_path)) {
      edit.remove(other_path);
    }
  }
  edit.write(path, pack(listing));
}

void write_resolution(crdt::Edit& edit, const AlertRecord& record, Resolution end) {
  for (const Listing& listing : record.listings)
    end.known_start = std::max(end.known_start, listing.sent_start);
  edit.write("end", pack(end));
}

void write_page_entry(crdt::Edit& edit, const AlertRecord& record, const PageEntry& entry) {
  std::map<std::string_view, std::size_t> counts{{entry.policy, 1}};
  std::map<std::string_view, bool> has_voider{{entry.policy, entry.voids_answers}};
  for (auto other = record.pages.rbegin(); other != record.pages.rend(); ++other) {
    // Without the last page that has made it void, the record's answer would count again.
    if (record.answer && other->voids_answers && !std::exchange(has_voider[other->policy], true))
      continue;
    const bool is_firing = other->version.reported > record.end.at;
    if (++counts[other->policy] > (is_firing ? kFiringPageEntriesKept : kPageEntriesKept))
      edit.remove("p/" + other->page);
  }
  edit.write("p/" + entry.page, pack(entry));
}

void write_answer(crdt::Edit& edit, const RecordedAnswer& answer) {
  edit.write(kAnswerPath, pack(answer));
}

void write_revival(crdt::Edit& edit, const Revival& revival) { edit.write("again", pack(revival)); }

void write_trial(crdt::Edit& edit, const std::optional<TrialResult>& trial) {
  if (trial) return edit.write("trial", pack(*trial));
  if (edit.document().winner("trial") != nullptr) edit.remove("trial");
}

void write_closure(crdt::Edit& edit, const AlertRecord& record, std::string by,
                   crdt::WallTime now) {
  write_resolution(edit, record, {record.reported(), record.end.sent_end, now, std::move(by)});
}

}  // namespace slack::alerts
