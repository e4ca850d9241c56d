#include "slack/domain/oncall/maintenance.h"

#include <algorithm>

#include "crdt/base/duration.h"
#include "crdt/document/path.h"
#include "slack/base/ids/person_id.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/json/read_value.h"
#include "slack/base/text/comma_list.h"
#include "slack/base/text/typed_text.h"
#include "slack/domain/oncall/entries/matcher.h"
#include "slack/domain/oncall/entries/values.h"
#include "slack/domain/oncall/names.h"
#include "slack/runtime/feature/decisions.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/packed.h"

namespace slack::oncall {
namespace {

constexpr std::string_view kWindowsPath = "w";
constexpr std::size_t kWindowsMax = 200;  // That have not ended.
constexpr std::size_t kWindowServicesMax = 200;
constexpr std::size_t kWindowCommentCharsMax = 500;
// After its end. A held page waits for its window if the peer does not know that.
constexpr std::chrono::days kWindowKeptFor = kWindowLengthMax;

struct StoredCondition {
  std::string label;
  std::vector<std::string> patterns;

  static auto fields(auto& self) { return std::tie(self.label, self.patterns); }
};

struct StoredWindow {
  crdt::WallTime start;
  crdt::WallTime end;
  std::string comment;
  std::string by;
  std::vector<StoredCondition> match{};
  std::vector<std::string> services{};

  static auto fields(auto& self) {
    return std::tie(self.start, self.end, self.comment, self.by, self.match, self.services);
  }
};

void write_window(crdt::Edit& edit, const Window& window) {
  StoredWindow stored{window.start, window.end, window.comment, window.by, {}, window.services};
  for (const auto& [label, patterns] : window.match) stored.match.push_back({label, patterns});
  edit.write(crdt::child_path(kWindowsPath, window.id), pack(stored));
}

// Of concurrent values, the one that ends first counts.
std::vector<Window> stored_windows(const crdt::Document& document) {
  std::vector<Window> windows;
  crdt::for_each_below(document, kWindowsPath, [&](auto&, auto leaves, std::string_view id) {
    std::vector<StoredWindow> values;
    for (const crdt::Leaf& leaf : leaves) values.push_back(unpack<StoredWindow>(leaf.value));
    const StoredWindow& one = *std::ranges::min_element(values, {}, &StoredWindow::end);
    Window window{std::string(id), one.start, one.end, {}, one.comment, one.by, one.services};
    for (const auto& [label, patterns] : one.match) window.match[label] = patterns;
    windows.push_back(std::move(window));
  });
  return windows;
}

LabelPatterns read_window_patterns(const ValueReader& match) {
  if (!match.present())
    match.fail(R"(expected labels such as {"env": "staging"}, or {} for all alerts)");
  LabelPatterns all = read_label_patterns(match);
  for (const auto& [label, patterns] : all) {
    for (const std::string& pattern : patterns) {
      if (pattern.empty() || std::ranges::any_of(pattern, [](char c) { return is_control(c); })) {
        match.fail(label, "expected one line of text, in which * stands for any text");
      }
    }
  }
  refuse_foreign_patterns(match, all);
  return all;
}

void read_window_scope(const ValueReader& root, Window& window) {
  for (const ValueReader& item : optional_items(root["services"], kWindowServicesMax))
    window.services.push_back(read_name(item));
  if (root["match"].present() || window.services.empty())
    window.match = read_window_patterns(root["match"]);
}

void follow_renamed_services(Window& window, const NameMap& present) {
  for (std::string& service : window.services) service = present(service);
  const auto condition = window.match.find("service");
  if (condition == window.match.end()) return;
  const auto matches = [&](const std::string& name) {
    return matches_labels({*condition}, {{"service", name}});
  };
  for (const auto& [former, name] : present.changed) {
    if (matches(former) && !matches(name)) condition->second.push_back(name);
  }
}

// Returns the occurrences that ended within the last day, up to the first that has not begun.
std::vector<Window> occurrences_of(const DeclaredWindow& declared, const PeerView& peer) {
  const crdt::WallTime since = peer.now - std::chrono::days(1);
  std::vector<Interval> times{{declared.window.start, declared.window.end}};
  if (declared.hours)
    times = declared.hours->open_times(peer.utc_offset, {since, peer.now + 2 * kWindowLengthMax});
  std::vector<Window> windows;
  for (const auto& [start, end] : times) {
    if (end <= since) continue;
    Window& window = windows.emplace_back(declared.window);
    window.id += '.' + std::to_string(start.time_since_epoch() / std::chrono::seconds(1));
    window.start = start;
    window.end = end;
    if (start > peer.now) break;
  }
  return windows;
}

bool never_closes(const Hours& hours) {
  Zone zone("UTC", [](const std::string&, crdt::WallTime) { return std::nullopt; });
  const crdt::WallTime some_day(std::chrono::days(100));
  return std::ranges::any_of(
      open_intervals(hours.periods, zone, {some_day, some_day + kWindowLengthMax}),
      [](const Interval& one) { return one.second - one.first > kWindowLengthMax; });
}

}  // namespace

bool Window::matches(const Labels& labels, const std::string& service,
                     const std::string& alert_id) const {
  if (!services.empty() && !std::ranges::contains(services, service)) return false;
  if (!match.contains("service") && !match.contains(kAlertIdLabel))
    return matches_labels(match, labels);
  Labels all = labels;
  if (!service.empty()) insert_label(all, "service", service);
  set_label(all, kAlertIdLabel, alert_id);
  return matches_labels(match, all);
}

DeclaredWindow read_declared_window(const ValueReader& root) {
  root.expect_keys({"comment", "end", "hours", "match", "services", "start"});
  DeclaredWindow declared{{.by = PersonId::of_token("operator")}};
  Window& window = declared.window;
  read_window_scope(root, window);
  if (root["comment"].present()) window.comment = root["comment"].text(0, kWindowCommentCharsMax);
  if (root["hours"].present() == (root["start"].present() || root["end"].present())) {
    root.fail(R"(expected either "start" and "end", or "hours" such as )"
              R"({zone: UTC, days: [sun], from: "02:00", to: "04:00"})");
  } else if (const ValueReader hours = root["hours"]; hours.present()) {
    declared.hours = read_hours(hours);
    if (never_closes(*declared.hours))
      hours.fail("they never end, so these alerts would never page");
  } else {
    window.start = read_instant(root["start"]);
    window.end = read_instant(root["end"]);
    if (window.end <= window.start || window.end - window.start > kWindowLengthMax)
      root["end"].fail("must be after the start, by at most " +
                       crdt::compact_duration(kWindowLengthMax));
  }
  return declared;
}

// One with a part that is not understood could hold more than it is meant to, so it holds nothing.
std::vector<DeclaredWindow> declared_windows(users::SharedReader& reader) {
  std::vector<DeclaredWindow> all;
  for (const std::string& name : reader.names(kDeclaredWindowKeys)) {
    if (auto one = parse_input(reader.value(kDeclaredWindowKeys, name), read_declared_window))
      all.emplace_back(*std::move(one)).window.id = name;
  }
  return all;
}

Window read_window(const ValueReader& body, crdt::WallTime now) {
  body.expect_keys({"comment", "duration", "end", "match", "services", "start"});
  Window window{{}, std::chrono::floor<std::chrono::seconds>(now)};
  if (body["services"].present() && body["services"].json().empty())
    body["services"].fail("expected at least one service");
  read_window_scope(body, window);
  if (body["comment"].present()) window.comment = body["comment"].text(0, kWindowCommentCharsMax);
  const crdt::WallTime start = body["start"].present() ? read_instant(body["start"]) : window.start;
  window.start = std::max(window.start, start);
  if (body["end"].present() == body["duration"].present()) {
    body.fail(R"(expected either "duration", such as "2h", or "end")");
  } else if (body["end"].present()) {
    window.end = read_instant(body["end"]);
  } else {
    window.end = start + read_delay(body["duration"], std::chrono::seconds(1), kWindowLengthMax);
  }
  if (window.end <= window.start) body.fail("the end must be after the start, and in the future");
  if (window.end - window.start > kWindowLengthMax) {
    body.fail("a window lasts at most " + crdt::compact_duration(kWindowLengthMax));
  }
  return window;
}

std::string scope_text(const Window& window) {
  std::string text;
  for (const auto& [label, patterns] : window.match) {
    text.append(text.empty() ? "alerts with " : ", ").append(label);
    for (const std::string& pattern : patterns) {
      text.append(&pattern == patterns.data() ? "=" : "|").append(pattern);
    }
  }
  if (text.empty()) text = "all alerts";
  return window.services.empty() ? text : text + " of " + comma_list(window.services);
}

std::string shown_scope(users::SharedReader& reader, Window window) {
  for (std::string& service : window.services)
    service = display_name(reader, kServiceKeys, service);
  return scope_text(window);
}

Maintenance::Maintenance(const PeerView& peer, const std::vector<DeclaredWindow>& declared,
                         const Renames& renames) {
  const auto document = peer.document(documents::kMaintenance.key());
  if (!document) return;
  windows_ = stored_windows(*document);
  for (const DeclaredWindow& one : declared) {
    for (Window& window : occurrences_of(one, peer)) {
      if (find(window.id) == nullptr) windows_.push_back(std::move(window));
    }
  }
  for (Window& window : windows_) follow_renamed_services(window, renames.present_service);
  std::ranges::stable_sort(windows_, {}, &Window::start);
}

const Window* Maintenance::find(std::string_view id) const {
  const auto found = std::ranges::find(windows_, id, &Window::id);
  return found == windows_.end() ? nullptr : &*found;
}

const Window* Maintenance::covering(const Labels& labels, const std::string& service,
                                    const std::string& alert_id, crdt::WallTime time,
                                    const std::set<std::string>& ended) const {
  const Window* found = nullptr;
  for (const Window& window : windows_) {
    if (!window.is_active(time) || ended.contains(window.id)) continue;
    if (!window.matches(labels, service, alert_id)) continue;
    if (found == nullptr || found->end < window.end) found = &window;
  }
  return found;
}

bool Maintenance::covers_from(const Labels& labels, const std::string& service,
                              const std::string& alert_id, crdt::WallTime time) const {
  return std::ranges::any_of(windows_, [&](const Window& window) {
    return window.end > time && window.matches(labels, service, alert_id);
  });
}

std::optional<crdt::WallTime> Maintenance::next_change(crdt::WallTime after) const {
  std::optional<crdt::WallTime> next;
  for (const Window& window : windows_) {
    if (window.end <= after) continue;
    const crdt::WallTime time = window.start > after ? window.start : window.end;
    next = std::min(next.value_or(time), time);
  }
  return next;
}

crdt::Result<void> add_window(FeatureContext& context, const Window& window) {
  const crdt::WallTime now = context.cluster_time();
  bool full = false;
  const bool stored = context.update(documents::kMaintenance.key(), now, [&](crdt::Edit& edit) {
    std::vector<Window> others = stored_windows(edit.document());
    std::ranges::sort(others, std::greater(), &Window::end);
    full = others.size() >= kWindowsMax && others[kWindowsMax - 1].end > now;
    if (full) return;
    // A peer that is cut off has no majority to correct its clock, so it only makes room.
    const bool expires = !context.cluster().partitioned();
    for (std::size_t i = 0; i < others.size(); ++i) {
      const crdt::WallTime end = others[i].end;
      if ((i >= 2 * kWindowsMax && end <= now) || (expires && end + kWindowKeptFor <= now))
        edit.remove(crdt::child_path(kWindowsPath, others[i].id));
    }
    write_window(edit, window);
    if (window.services.size() == 1)
      write_decision(edit, {now, window.by, "started maintenance", window.services, {window.id}});
  });
  if (full)
    return crdt::Error("there can be " + std::to_string(kWindowsMax) +
                       " windows that have not ended");
  if (!stored) return crdt::Error("this peer could not store the window; try another peer");
  return {};
}

bool end_window(FeatureContext& context, Window window) {
  const crdt::WallTime now = context.cluster_time();
  window.end = std::min(window.end, now);
  return context.update(documents::kMaintenance.key(), now,
                        [&](crdt::Edit& edit) { write_window(edit, window); });
}

void note_end_of_maintenance(FeatureContext& context, const std::string& service,
                             const RequestOrigin& origin) {
  const std::string key = documents::kMaintenance.key();
  auto edit = context.edit(key, origin);
  if (!edit) return;
  write_decision(*edit, {.at = origin.signed_at,
                         .by = std::string(origin.user),
                         .text = "ended the maintenance",
                         .subjects = {service},
                         .is_idle = true});
  context.commit_edit(key, *edit);
}

}  // namespace slack::oncall
