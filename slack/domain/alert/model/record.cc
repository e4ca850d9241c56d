#include "slack/domain/alert/model/record.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "crdt/base/hash64.h"
#include "crdt/base/injected_bugs.h"
#include "crdt/document/path.h"
#include "slack/domain/alert/model/self_alerts.h"
#include "slack/domain/incident/vocabulary/alert_source.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/packed.h"

namespace slack::alerts {
namespace {

constexpr std::size_t kPageEntriesKept = 6;  // For each policy, with those of its fallback.
constexpr std::string_view kClosurePath = "closed";
constexpr std::string_view kReleasedClosurePath = "again";
constexpr std::string_view kStandInPath = "purged";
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

// A report after the closure counts on all peers, and from the earliest such report.
std::optional<Closure> read_closure(const crdt::Document& document) {
  const auto order = [](const Closure& one) {
    return std::tuple(one.at, one.is_reported_again, -one.version.reported.time_since_epoch(),
                      one.is_void);
  };
  std::optional<Closure> latest;
  for (const std::string_view path : {kClosurePath, kReleasedClosurePath}) {
    for (const crdt::Leaf& leaf : document.at(path)) {
      auto closure = unpack<Closure>(leaf.value);
      closure.is_reported_again |= path == kReleasedClosurePath;
      if (!latest || order(*latest) < order(closure)) latest = std::move(closure);
    }
  }
  return latest;
}

void remove_if_present(crdt::Edit& edit, std::string_view path) {
  if (edit.document().winner(path) != nullptr) edit.remove(path);
}

// A peer that lacks a new firing can get the resolution of the previous one later. By the sender's
// own times, that resolution precedes the firing, so it is dated back.
Resolution read_resolution(const crdt::Document& document, const std::vector<Listing>& listings) {
  Resolution latest;
  for (const crdt::Leaf& leaf : document.at("end")) {
    auto end = unpack<Resolution>(leaf.value);
    if (end.stored_at == crdt::WallTime()) end.stored_at = end.at;  // Release 0.3.0 stored none.
    for (const Listing& listing : listings) {
      if (listing.sent_start > std::max(end.sent_end, end.known_start))
        end.at = std::min(end.at, listing.first_report() - kTick);
    }
    if (latest.at < end.at) latest = std::move(end);
  }
  return latest;
}

// Up to release 0.6.0, a snooze covered later firings, and so did an acknowledgement of an alert
// that had flapped three times. For a firing from such a release, they count as answers to it.
void carry_released_answers(AlertRecord& record) {
  constexpr std::uint32_t kFlapsToBeFlapping = 3;
  if (!record.firing() || record.pattern().has_episodes) return;
  ReportPattern& pattern = record.listings.back().pattern;
  if (record.is_from_muster()) pattern.recurred = {};  // A job's next failure ended no answer.
  for (RecordedAnswer& answer : record.answers) {
    AlertVersion& seen = answer.version;
    const bool has_flapped = pattern.released_flaps >= kFlapsToBeFlapping &&
                             seen.reported >= pattern.episode_began &&
                             !(record.closure && seen.reported <= record.closure->version.reported);
    const bool is_carried = answer.given.kind == Answer::Kind::kSnooze
                                ? seen.reported >= pattern.widened
                                : answer.acknowledges() && has_flapped;
    if (!is_carried || record.is_this_firing(seen)) continue;
    seen.reported = record.reported();
    seen.sent_start = record.current().sent_start;
  }
}

void remove_details_except(crdt::Edit& edit, std::string_view hash) {
  remove_if_present(edit, kStandInPath);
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
  const std::string key =
      std::string(documents::kAlertPrefix) + id.front() + '/' + std::string(id.substr(1));
  return is_record_key(key) ? key : "";
}

std::string inherited_record_key(const std::string& incident, const std::string& firing) {
  return documents::kGroupedAlert.key() +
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
  std::uint32_t highest = pages.empty() ? 0 : pages.back().number;
  for (const RecordedAnswer& answer : answers) highest = std::max(highest, answer.number);
  return highest + 1;
}

AlertState AlertRecord::state() const {
  if (!firing()) return end.closed_by.empty() ? AlertState::kResolved : AlertState::kClosed;
  if (has_ended(current())) {
    return crdt::injected(crdt::Bug::kRepeatLostToResolution) ? AlertState::kResolved
                                                              : AlertState::kFiring;
  }
  const bool is_closed = closure && !closure->is_void && !closure->is_reported_again &&
                         closure->version.reported > end.at && closure->listing == current().name();
  return is_closed ? AlertState::kClosed : AlertState::kFiring;
}

const Closure* AlertRecord::overruled_closure() const {
  if (!closure || closure->is_void || !closure->is_reported_again) return nullptr;
  return closure->version.reported > end.at ? &*closure : nullptr;
}

// The present version always passes. Otherwise no page would ever count for the alert.
bool AlertRecord::is_this_firing(const AlertVersion& version) const {
  crdt::WallTime since = pattern().failed_anew;
  if (const Closure* closed = overruled_closure())
    since = std::max(since, closed->version.reported);
  return version.reported > end.at && version.reported >= std::min(since, reported()) &&
         current().sent_start <= version.sent_start + kStartsDifferMax;
}

const RecordedAnswer* AlertRecord::latest_answer() const {
  const auto latest = std::ranges::find_last_if(
      answers, [&](const RecordedAnswer& one) { return is_this_firing(one.version); });
  return latest.empty() ? nullptr : &latest.front();
}

crdt::WallTime AlertRecord::last_answered_at() const {
  crdt::WallTime latest = answers.empty() ? crdt::WallTime() : answers.back().given.at;
  for (const PageEntry& entry : pages) latest = std::max(latest, entry.follows);
  return latest;
}

crdt::WallTime AlertRecord::rerouted_at() const {
  crdt::WallTime latest;
  for (const PageEntry& entry : pages) {
    if (entry.version.reported > end.at) latest = std::max(latest, entry.rerouted_at);
  }
  return latest;
}

bool AlertRecord::is_heartbeat() const {
  return current().actor == crdt::concat(kAlertActorPrefix, "heartbeat");
}

bool AlertRecord::is_from_muster() const { return is_heartbeat() || current().actor == kSelfActor; }

Decoded<AlertRecord> view_record(FeatureContext& context, const std::string& key) {
  return decoded<&read_record>(context, key);
}

crdt::Result<AlertRecord> load_record(FeatureContext& context, const std::string& key) {
  const auto record = view_record(context, key);
  if (!record) return record.error();
  return *record;
}

AlertRecord read_record(const std::string& key, const crdt::Document& document) {
  AlertRecord record{key};
  crdt::for_each_below(document, "l", [&](auto&, auto leaves, auto) {
    for (const crdt::Leaf& leaf : leaves) record.listings.push_back(unpack<Listing>(leaf.value));
  });
  std::ranges::stable_sort(record.listings, {}, [](const Listing& one) {
    return std::pair(one.triggered, one.pattern.arrived);
  });
  if (!record.listings.empty()) record.details = read_details(document);
  for (const crdt::Leaf& leaf : document.at("turn")) {
    const auto turn = unpack<GroupTurn>(leaf.value);
    if (!record.turn || turn.at < record.turn->at) record.turn = turn;
  }
  if (const crdt::Leaf* trial = document.winner("trial"))
    record.trial = unpack<TrialResult>(trial->value);
  if (const crdt::Leaf* unmatched = document.winner(kUnmatchedPath))
    record.unmatched = unpack<UnmatchedResolution>(unmatched->value);
  crdt::for_each_below(document, "p", [&](auto&, auto leaves, std::string_view page) {
    for (const crdt::Leaf& leaf : leaves)
      record.pages.emplace_back(unpack<PageEntry>(leaf.value)).page = page;
  });
  std::ranges::stable_sort(record.pages, {}, &PageEntry::number);
  record.end = read_resolution(document, record.listings);
  record.answers = read_answers(document);
  record.closure = read_closure(document);
  carry_released_answers(record);
  for (const crdt::Leaf& leaf : document.at("omitted")) {
    if (const auto one = unpack<Omission>(leaf.value); one.reported >= record.reported())
      record.omission = one;
  }
  const crdt::Leaf* stand_in = record.details ? nullptr : document.winner(kStandInPath);
  if (stand_in != nullptr && record.state() == AlertState::kFiring)
    record.details = unpack<AlertDetails>(stand_in->value);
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

void remove_details(crdt::Edit& edit) {
  remove_details_except(edit, "");
  remove_if_present(edit, kUnmatchedPath);
}

void purge_details(crdt::Edit& edit, const AlertDetails& stand_in) {
  remove_details(edit);
  edit.write(kStandInPath, pack(stand_in).substr(0, crdt::kValueBytesMax));
}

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

void write_moved_listing(crdt::Edit& edit, AlertRecord record, const Listing& listing) {
  write_listing(edit, record, listing);
  record.listings = {record.current(), listing};
  const std::string winner = listing_path(record.current());
  if (winner != listing_path(listing)) edit.remove(winner);
}

void write_resolution(crdt::Edit& edit, const AlertRecord& record, Resolution end) {
  for (const Listing& listing : record.listings)
    end.known_start = std::max(end.known_start, listing.sent_start);
  edit.write("end", pack(end));
}

void write_page_entry(crdt::Edit& edit, const AlertRecord& record, const PageEntry& entry,
                      const PageLimits& limits) {
  std::map<std::string_view, std::size_t> counts{{entry.policy, 1}};

  for (auto other = record.pages.rbegin(); other != record.pages.rend(); ++other) {
    const bool is_firing = other->version.reported > record.end.at;
    if (++counts[other->policy] > (is_firing ? limits.per_alert : kPageEntriesKept))
      edit.remove("p/" + other->page);
  }
  edit.write("p/" + entry.page, pack(entry));
}

void write_closure(crdt::Edit& edit, const Closure& closure) {
  edit.write(kClosurePath, pack(closure));
  // A fast clock may have dated an earlier closure, which must not hide this one.
  const auto is_other = [&](const crdt::Leaf& leaf) {
    return !closure.is_reported_again || unpack<Closure>(leaf.value).at != closure.at;
  };
  if (std::ranges::any_of(edit.document().at(kReleasedClosurePath), is_other))
    edit.remove(kReleasedClosurePath);
}

void write_omission(crdt::Edit& edit, const std::optional<Omission>& omission) {
  omission ? edit.write("omitted", pack(*omission)) : remove_if_present(edit, "omitted");
}

void write_turn(crdt::Edit& edit, const std::optional<GroupTurn>& turn) {
  if (turn) return edit.write("turn", pack(*turn));
  remove_if_present(edit, "turn");
}

void write_trial(crdt::Edit& edit, const std::optional<TrialResult>& trial) {
  if (trial) return edit.write("trial", pack(*trial));
  remove_if_present(edit, "trial");
}

void write_unmatched(crdt::Edit& edit, const UnmatchedResolution& resolution) {
  edit.write(kUnmatchedPath, pack(resolution));
}

void write_end(crdt::Edit& edit, const AlertRecord& record, std::string by, crdt::WallTime now) {
  write_resolution(edit, record, {record.reported(), record.end.sent_end, now, std::move(by)});
}

}  // namespace slack::alerts
